package dev.polyqueue.admin.console.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The counts for one page of messages. Add up the pages to get the totals.
 *
 * @param attributes the attribute names that occur in these messages
 * @param now the time on the account's clock
 * @param read how many messages were examined
 * @param next the {@code after} parameter for the next page; absent on the last page
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record DeadLetterCounts(
        List<DeadLetterKind> kinds,
        Set<String> attributes,
        Instant now,
        int read,
        @Nullable String next) {}
