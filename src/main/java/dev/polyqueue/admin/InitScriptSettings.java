package dev.polyqueue.admin;

import java.time.Duration;
import java.util.List;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings {@code polyqueue.init-scripts.*}.
 *
 * @param directory directories with scripts in the layout of LocalStack and floci. Those in {@code boot.d}, {@code
 *     start.d} and {@code ready.d} run before the server is ready, and those in {@code shutdown.d} or {@code stop.d}
 *     before it stops. Of scripts with the same name, only the first runs. The container image sets it to {@code
 *     /etc/floci/init,/etc/localstack/init}
 * @param timeout how long one script may run before it is killed
 */
@ConfigurationProperties("polyqueue.init-scripts")
record InitScriptSettings(
        @DefaultValue List<String> directory,

        @DefaultValue("3m") @DurationMin(seconds = 1, message = "must be at least 1s")
        Duration timeout) {

    InitScriptSettings {
        directory = directory.stream().filter(name -> !name.isBlank()).toList();
    }
}
