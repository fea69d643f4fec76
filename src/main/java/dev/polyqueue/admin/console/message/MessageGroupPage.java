package dev.polyqueue.admin.console.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of message groups.
 *
 * @param total the number of message groups in the queue
 * @param blocked how many of them are blocked
 * @param next the {@code after} parameter for the next page; absent on the last page
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record MessageGroupPage(
        List<MessageGroupView> groups,
        long total,
        long blocked,
        Instant now,
        @Nullable String next) {}
