package dev.polyqueue.api.aws.lambda.management;

import dev.polyqueue.api.aws.lambda.FunctionArn;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A function in a result, with the members that the SDKs' waiters read.
 *
 * @param timeout seconds; null if neither a request nor a queue file has given one
 */
record FunctionConfiguration(
        String functionName, String functionArn, @Nullable Long timeout, String state, String lastUpdateStatus) {

    static FunctionConfiguration of(FunctionArn function, @Nullable Duration timeout) {
        return new FunctionConfiguration(
                function.name(),
                function.toString(),
                timeout == null ? null : timeout.toSeconds(),
                "Active",
                "Successful");
    }
}
