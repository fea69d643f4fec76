package dev.polyqueue.platform.tracing;

import dev.polyqueue.platform.http.ApiRequest;
import org.jspecify.annotations.Nullable;

/**
 * A request to a cloud API whose response is ready.
 *
 * @param api the API's name in lower case, such as {@code sqs}
 * @param action one of a bounded set of names
 * @param destination the name of the queue or topic, if the request names one
 * @param nanos the time from the request to the response, including the wait of a long poll
 */
public record ObservedRequest(
        ApiRequest request,
        String api,
        String action,
        @Nullable String destination,
        int status,
        long nanos) {}
