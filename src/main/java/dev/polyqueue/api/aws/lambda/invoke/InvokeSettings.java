package dev.polyqueue.api.aws.lambda.invoke;

import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings {@code polyqueue.invoke.*}.
 *
 * @param connectTimeout how long to wait for a connection to a function's endpoint before treating the function as
 *     unreachable
 * @param maxDuration how long after an invocation starts its connection is closed, unless its function's
 *     {@code Timeout} is longer. Until then, an invocation that has exceeded its function's {@code Timeout} still
 *     counts against the endpoint's {@code concurrency}
 */
@ConfigurationProperties(prefix = "polyqueue.invoke", ignoreUnknownFields = false)
record InvokeSettings(
        @DefaultValue("5s")
        @DurationMin(millis = 1, message = "must be at least {millis}ms")
        @DurationMax(seconds = 20, message = "must be at most {seconds}s")
        Duration connectTimeout,

        @DefaultValue("15m") @DurationMin(millis = 1, message = "must be at least {millis}ms")
        Duration maxDuration) {}
