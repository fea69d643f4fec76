package dev.polyqueue.admin.console.tail;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the tail. It may be short or empty even if more entries follow.
 *
 * @param entries oldest first, whichever order was requested
 * @param cursor all later entries will have a higher number
 * @param next the cursor for the next page: pass it as {@code before} if the order is {@code newest}, and otherwise as
 *     {@code after}. Absent if nothing is left to read
 * @param forgotten whether matching entries may have been dropped to save memory
 * @param run identifies the server's current run, in which alone the numbers have a meaning
 * @param restarted whether {@code after} or {@code before} came from another run, and was therefore ignored
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TailPage(
        List<TailEntry> entries, long cursor, @Nullable Long next, boolean forgotten, String run, boolean restarted) {}
