package dev.polyqueue.api.aws.lambda.invoke;

import dev.polyqueue.platform.push.HttpAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Where and how a function is invoked.
 *
 * @param url the whole URL, which {@link HttpAddress#of} accepts
 * @param concurrency the lowest value that any function declares for this URL; null for the default of section 2.3
 * @param timeout how long the endpoint has to answer once it is connected, in real time
 * @param allowEmptyAnswer whether an empty answer of SAM is a success
 */
public record Target(String url, @Nullable Integer concurrency, Duration timeout, boolean allowEmptyAnswer) {

    private static final int DEFAULT_CONCURRENCY = 5;

    /** The only path of the Runtime Interface Emulator, which crashes if requests overlap. */
    private static final String EMULATOR_PATH = "/functions/function/invocations";

    HttpAddress address() {
        return HttpAddress.of(url).orElseThrow().withDefaultPath("/");
    }

    int places() {
        if (concurrency != null) {
            return concurrency;
        }
        return address().url().getRawPath().endsWith(EMULATOR_PATH) ? 1 : DEFAULT_CONCURRENCY;
    }
}
