package dev.polyqueue.admin.console.message;

import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Selects messages by why they are dead letters. */
@Component
@ConditionalOnConsole
public final class DeadLetterCauseFinder {

    private final ApiRegistry apis;
    private final MessageSearchService search;
    private final BulkTaskService tasks;

    DeadLetterCauseFinder(ApiRegistry apis, MessageSearchService search, BulkTaskService tasks) {
        this.apis = apis;
        this.search = search;
        this.tasks = tasks;
    }

    /**
     * Like {@link ConsoleMessageFilter#of}, but also takes the parameter {@code cause}.
     *
     * @throws InvalidRequestException if a parameter is unknown or invalid
     */
    public ConsoleMessageFilter filter(Map<String, String> parameters, Queue queue, ConsumerGroup group) {
        Map<String, String> others = new HashMap<>(parameters);
        BiPredicate<Message, ConsumerGroup> hasCause = condition(others.remove("cause"));
        ConsoleMessageFilter filter = ConsoleMessageFilter.of(others, apis.of(queue));
        Set<Long> excepted = excepted(parameters, queue, group, filter.isOfArchive());
        return filter.and(message -> hasCause.test(message, group) && !message.isOrRepeats(excepted));
    }

    /** The IDs in the parameter {@code except}. A replay's ID also stands for its origin. */
    public Set<Long> excepted(Map<String, String> parameters, Queue queue, ConsumerGroup group, boolean inArchive) {
        Set<Long> ids = ConsoleMessageFilter.excluded(parameters.getOrDefault("except", ""), apis.of(queue));
        if (ids.isEmpty()) {
            return ids;
        }
        // The queue comes first, so that a replay that finishes meanwhile is found in the archive
        return search.withOrigins(queue, group, inArchive ? tasks.withQueuedOrigins(queue, group, ids) : ids);
    }

    /** @param wanted the value of the parameter {@code cause} */
    static BiPredicate<Message, ConsumerGroup> condition(@Nullable String wanted) {
        if (wanted == null || wanted.isEmpty()) {
            return (_, _) -> true;
        }
        Optional<DeadLetterCause.Kind> kind = Stream.of(DeadLetterCause.Kind.values())
                .filter(each -> each.name().replace("_", "").equalsIgnoreCase(wanted))
                .findFirst();
        if (kind.isEmpty() && !wanted.equals("none")) {
            throw new InvalidRequestException("cause must be lateDelete, lateExtension, released, timeoutChanged,"
                    + " noResponse, functionFailed, pushFailed, unknown or none, not " + wanted);
        }
        return (message, group) ->
                DeadLetterCause.of(message, group).map(DeadLetterCause::kind).equals(kind);
    }
}
