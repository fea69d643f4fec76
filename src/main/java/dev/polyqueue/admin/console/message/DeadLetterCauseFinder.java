package dev.polyqueue.admin.console.message;

import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.stereotype.Component;

/** Selects messages by why they are dead letters. */
@Component
@ConditionalOnConsole
public final class DeadLetterCauseFinder {

    /** These are no conditions, or compare a field or attribute to the empty text. */
    private static final Pattern MAY_BE_EMPTY =
            Pattern.compile("api|account|region|order|field|(body|attribute)\\..*", Pattern.DOTALL);

    private final ApiRegistry apis;
    private final MessageSearchService search;
    private final BulkTaskService tasks;

    DeadLetterCauseFinder(ApiRegistry apis, MessageSearchService search, BulkTaskService tasks) {
        this.apis = apis;
        this.search = search;
        this.tasks = tasks;
    }

    /**
     * Like {@link ConsoleMessageFilter#of}, but for an action or export, and with the conditions on the cause.
     *
     * @throws InvalidRequestException if a parameter is unknown or invalid, or a condition is empty
     */
    public ConsoleMessageFilter filter(Map<String, String> parameters, Queue queue, ConsumerGroup group) {
        ConsoleMessageFilter filter = filter(SearchParameters.of(parameters), queue, group, false);
        parameters.forEach(DeadLetterCauseFinder::refuseIfEmpty);
        return filter;
    }

    /** A list ignores an empty condition. Here an unset shell variable would then select everything. */
    public static void refuseIfEmpty(String name, String value) {
        boolean isEmpty = name.equals("search") ? value.isBlank() : value.isEmpty();
        if (isEmpty && !MAY_BE_EMPTY.matcher(name).matches()) {
            throw new InvalidRequestException(name + " must not be empty. Give it a value, or leave it out");
        }
    }

    /** @param inArchive whether to search the archive even if the parameters name no state */
    ConsoleMessageFilter filter(SearchParameters given, Queue queue, ConsumerGroup group, boolean inArchive) {
        ConsoleMessageFilter asked = ConsoleMessageFilter.of(given, apis.of(queue));
        ConsoleMessageFilter filter = inArchive ? asked.inArchive() : asked;
        Set<Long> excepted = excepted(given.plain(), queue, group, filter.isOfArchive());
        return filter.and(message -> given.causes().test(message, group) && !message.isOrRepeats(excepted));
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
}
