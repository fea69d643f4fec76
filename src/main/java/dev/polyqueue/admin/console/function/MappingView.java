package dev.polyqueue.admin.console.function;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event source mapping, which invokes a Lambda function with the messages of a queue.
 *
 * @param id its UUID
 * @param function the name of the function
 * @param endpoint the URL of the function, with {@code ****} for the parts that may be secret; absent if it has none
 * @param attached whether a test has attached it
 * @param window for how many seconds a batch waits for more messages
 * @param reportsItemFailures whether the function's answer names the messages that failed
 * @param filters patterns of which a message must match one, or it is deleted; empty if all messages pass
 * @param maximumConcurrency the limit of its invocations on each server; absent if only that of the endpoint applies
 * @param note why it invokes nothing although it is enabled; otherwise absent
 * @param failure its latest failure on this server; absent if there was none, or if it is disabled
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MappingView(
        String id,
        String function,
        @Nullable String endpoint,
        boolean enabled,
        boolean attached,
        int batchSize,
        long window,
        boolean reportsItemFailures,
        List<String> filters,
        @Nullable Integer maximumConcurrency,
        @Nullable String note,
        @Nullable FailureView failure) {

    /** Why it does not work at present; null if it does, or if it is disabled. */
    public @Nullable String problem() {
        return failure == null || failure.recovered() ? note : failure.reason();
    }
}
