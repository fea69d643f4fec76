package dev.polyqueue.admin;

import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings {@code polyqueue.init-scripts.*}.
 *
 * @param directory a directory with scripts in LocalStack's layout. Those in {@code boot.d}, {@code start.d} and
 *     {@code ready.d} run before the server is ready, and those in {@code shutdown.d} before it stops. The container
 *     image sets it to {@code /etc/localstack/init}
 * @param timeout how long one script may run before it is killed
 */
@ConfigurationProperties("polyqueue.init-scripts")
record InitScriptSettings(
        @Nullable String directory,

        @DefaultValue("3m") @DurationMin(seconds = 1, message = "must be at least 1s")
        Duration timeout) {}
