package dev.polyqueue.admin.console.queue;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the queue list.
 *
 * @param total how many queues there are on all pages
 * @param next the {@code after} parameter for the next page; absent on the last page
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record QueuePage(
        List<QueueView> queues, int total, @Nullable String next) {}
