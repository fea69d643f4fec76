package dev.polyqueue.admin.console.function;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event source mapping, which invokes a Lambda function with a queue's messages.
 *
 * @param id its UUID
 * @param function the function name
 * @param endpoint the function's URL, with {@code ****} in place of any parts that could be secret; absent if it has
 *     none
 * @param attached whether a test attached the mapping
 * @param window how long a batch waits for more messages, in seconds
 * @param reportsItemFailures whether the function's response lists the messages that failed
 * @param filters a message that matches none of these patterns is deleted; empty if all messages pass
 * @param maximumConcurrency the maximum number of concurrent invocations on each server; absent if only the endpoint's
 *     limit applies
 * @param note why the mapping is not invoking its function even though it is enabled; otherwise absent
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
        @Nullable FailureView failure) {}
