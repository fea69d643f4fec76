package dev.polyqueue.platform.push;

import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.List;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings {@code polyqueue.push.*}.
 *
 * @param hosts hosts that messages may be posted to: names, {@code *.example.com} for all subdomains, addresses,
 *     networks such as {@code 203.0.113.0/24}, or {@code *} for all. On a server without keys and logins, this machine,
 *     private networks, {@code host.docker.internal} and {@code host.containers.internal} are allowed too
 * @param timeout how long to wait for an endpoint to respond. The default is that of the real service: 15 seconds for
 *     SNS, 5 for MNS
 * @param inFlight the maximum number of messages that one server posts concurrently. One host gets at most half of the
 *     free slots, or three quarters if each push is to a different endpoint
 * @param inFlightPerEndpoint the maximum number of messages that one server posts concurrently to the same endpoint
 */
@ConfigurationProperties(prefix = "polyqueue.push")
record PushSettings(
        @DefaultValue List<String> hosts,

        @DurationMin(millis = 1, message = "must be at least {millis}ms")
        @DurationMax(seconds = MAX_TIMEOUT_SECONDS, message = "must be at most {seconds}s")
        @Nullable
        Duration timeout,

        @DefaultValue("256") @Min(value = 1, message = "must be at least {value}")
        int inFlight,

        @DefaultValue("16") @Min(value = 1, message = "must be at least {value}")
        int inFlightPerEndpoint) {

    static final int MAX_TIMEOUT_SECONDS = 20;

    /** Refuses invalid hosts. */
    PushSettings {
        HostAllowList.of(hosts, false);
    }
}
