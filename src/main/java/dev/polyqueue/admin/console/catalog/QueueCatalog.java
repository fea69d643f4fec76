package dev.polyqueue.admin.console.catalog;

import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Pause;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.time.Pacing;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.security.AuditLog;
import dev.polyqueue.security.ConditionRedactor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** A cached list of the queues of all APIs. It is reloaded after any queue has changed. */
@Component
@ConditionalOnConsole
public final class QueueCatalog {

    private static final int MANY_QUEUES = 2_000;
    private static final int MAX_CANDIDATES = 5;
    private static final Pacing READ_PACING = Pacing.times(20);

    /**
     * A queue in the list.
     *
     * @param queue in {@link QueueCatalog#all}, it lacks its tags and long attributes
     * @param name the name that its owner chose. In OCI Queue, this is the display name
     * @param sources the names of the queues that use it as their dead-letter queue
     */
    public record Entry(Queue queue, String name, List<String> sources) {

        /** Whether the name contains a text, ignoring case. */
        public boolean isNamedLike(String part) {
            return name.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
        }
    }

    private final QueueService queues;
    private final ApiRegistry apis;
    private final ClockRegistry clocks;
    private final ConditionRedactor redactor;
    private List<Entry> entries = List.of();
    private long changeNumber = Long.MIN_VALUE;
    private long readAgainAt = System.nanoTime();

    QueueCatalog(QueueService queues, ApiRegistry apis, ClockRegistry clocks, ConditionRedactor redactor) {
        this.queues = queues;
        this.apis = apis;
        this.clocks = clocks;
        this.redactor = redactor;
    }

    /** All queues, with every change that any server has made so far. */
    public synchronized List<Entry> all() {
        long start = System.nanoTime();
        long number = queues.changeNumber();
        if (number != changeNumber) {
            entries = entries(queues.outlines(null));
            changeNumber = number;
            long end = System.nanoTime();
            readAgainAt = entries.size() < MANY_QUEUES ? end : READ_PACING.nextRunAt(start, end);
        }
        return entries;
    }

    /**
     * Like {@link #all}, for lists that are polled. With thousands of queues it can lag, so that reloads take at most
     * 5 % of the time.
     */
    public synchronized List<Entry> paced() {
        return canLag() ? entries : all();
    }

    /** Like {@link #paced()} for some accounts. It lags only if these accounts themselves have thousands of queues. */
    public synchronized List<Entry> paced(AccountFilter accounts) {
        boolean canLag = canLag();
        List<Entry> known = (canLag ? entries : all())
                .stream()
                        .filter(entry -> accounts.includes(entry.queue().account()))
                        .toList();
        Set<String> names = accounts.names();
        if (!canLag || names == null || known.size() >= MANY_QUEUES) {
            return known;
        }
        return entries(names.stream()
                .flatMap(account -> queues.outlines(account).stream())
                .toList());
    }

    private boolean canLag() {
        return System.nanoTime() - readAgainAt < 0;
    }

    /** Suspends the pacing, so that the next call of {@link #paced} sees every change. */
    public synchronized void refresh() {
        readAgainAt = System.nanoTime();
    }

    private List<Entry> entries(List<Queue> all) {
        Map<QueueKey, List<String>> users = new HashMap<>();
        for (Queue queue : all) {
            Redrive redrive = queue.settings().redrive();
            if (redrive != null && redrive.deadLetterQueue() != null) {
                users.computeIfAbsent(queue.key().sibling(redrive.deadLetterQueue()), _ -> new ArrayList<>())
                        .add(queue.key().name());
            }
        }
        users.values().forEach(Collections::sort);
        return all.stream()
                .map(queue -> new Entry(queue, apis.queueName(queue), users.getOrDefault(queue.key(), List.of())))
                .toList();
    }

    /**
     * Finds a queue in its current state.
     *
     * @throws InvalidRequestException if no queue matches, or more than one
     */
    public Queue find(QueueReference reference) {
        return Optional.ofNullable(reference.key()).flatMap(queues::find).orElseGet(() -> findByName(reference));
    }

    /** Like {@link #find}, but sees at once what another server has changed. */
    public Queue findCurrent(QueueReference reference) {
        return queues.findCurrent(find(reference).key()).orElseGet(() -> find(reference));
    }

    /** Like {@link #findCurrent}, but requires the account, because the only queue with that name may be another's. */
    public Queue findToChange(QueueReference reference) {
        if (reference.account() == null) {
            throw new InvalidRequestException("Also specify the queue's account, such as account="
                    + find(reference).account());
        }
        return findCurrent(reference);
    }

    private Queue findByName(QueueReference reference) {
        List<Entry> matching = matching(reference);
        if (matching.size() > 1) {
            throw new InvalidRequestException("More than one queue is named " + reference.queue() + ". Choose one: "
                    + matching.stream()
                            .limit(MAX_CANDIDATES)
                            .map(entry -> address(entry.queue().key()))
                            .collect(Collectors.joining(", ")));
        }
        return matching.stream()
                .findFirst()
                .flatMap(entry -> queues.find(entry.queue().key()))
                .orElseThrow(() -> InvalidRequestException.notFound(
                        "There is no queue named " + reference.queue() + deadLetterHint(reference)));
    }

    /** The end of a URL that names exactly this queue. Only the key tells apart OCI queues with one display name. */
    private static String address(QueueKey key) {
        return "%s?api=%s&account=%s&region=%s"
                .formatted(key.name(), key.provider().queueApi(), key.account(), key.region());
    }

    /** The screens call an OCI dead-letter group a queue, but to delete or purge "it" must not hit its whole queue. */
    private String deadLetterHint(QueueReference reference) {
        return all().stream()
                .map(Entry::queue)
                .filter(queue -> reference.isInScope(queue.key(), apis.of(queue)))
                .filter(queue -> queue.allConsumerGroups().stream()
                        .anyMatch(group -> group.isDeadLetterGroup()
                                && shownName(queue, group).equals(reference.queue())))
                .findFirst()
                .map(queue -> ". For those dead letters, use the queue " + apis.queueName(queue) + " with group="
                        + reference.queue())
                .orElse("");
    }

    private List<Entry> matching(QueueReference reference) {
        return all().stream()
                .filter(entry -> reference.matches(entry, apis.of(entry.queue())))
                .toList();
    }

    /** Returns the entry of a queue, with the {@link #paced} list of the queues whose dead letters it gets. */
    public Entry currentEntry(Queue queue) {
        return new Entry(
                queue, apis.queueName(queue), sources(queue, paced(new AccountFilter(Set.of(queue.account())))));
    }

    /** The names of the queues whose dead letters a queue gets. It never lags, because actions depend on it. */
    public List<String> sources(Queue queue) {
        return sources(queue, entries(queues.outlines(queue.account())));
    }

    private static List<String> sources(Queue queue, List<Entry> entries) {
        return entries.stream()
                .filter(entry -> entry.queue().key().equals(queue.key()))
                .findFirst()
                .map(Entry::sources)
                .orElse(List.of());
    }

    /**
     * Finds a consumer group or dead-letter group of a queue.
     *
     * @param name its key, a name that the screens show, or its OCID. Null for the primary consumer group
     * @throws InvalidRequestException if no group matches, or more than one
     */
    public ConsumerGroup consumerGroup(Queue queue, @Nullable String name) {
        if (name == null) {
            if (!queue.primary().enabled() && queue.consumerGroups().stream().anyMatch(ConsumerGroup::enabled)) {
                throw new InvalidRequestException(
                        "The queue's primary consumer group is disabled. Specify group as one of " + shownNames(queue));
            }
            return queue.primary();
        }
        return queue.consumerGroup(name).orElseGet(() -> consumerGroupByName(queue, name));
    }

    /** Whether a name, as for {@link #consumerGroup}, matches at least one of a queue's groups. */
    boolean hasGroup(Queue queue, String name) {
        return queue.allConsumerGroups().stream()
                .anyMatch(group ->
                        group.name().equals(name) || names(queue, group).contains(name));
    }

    private ConsumerGroup consumerGroupByName(Queue queue, String name) {
        List<ConsumerGroup> matching = queue.allConsumerGroups().stream()
                .filter(group -> names(queue, group).contains(name))
                .toList();
        if (matching.isEmpty()) {
            throw InvalidRequestException.notFound(
                    "The queue has no consumer group named " + name + ". Its consumer groups are " + shownNames(queue));
        }
        if (matching.size() > 1) {
            throw new InvalidRequestException("More than one group is named " + name + ". Choose one: "
                    + matching.stream()
                            .map(group -> "group=%s (%s %s)"
                                    .formatted(
                                            group.name(),
                                            group.isDeadLetterGroup() ? "the dead letters of" : "the consumer group",
                                            shownName(queue, queue.ownerOf(group))))
                            .collect(Collectors.joining(", ")));
        }
        return matching.getFirst();
    }

    private List<String> names(Queue queue, ConsumerGroup group) {
        if (!(apis.of(queue) instanceof ConsumerGroupActions api)) {
            return List.of();
        }
        return group.isDeadLetterGroup()
                ? List.of(
                        shownName(queue, group),
                        ConsumerGroup.deadLetterGroup(api.groupName(queue, queue.ownerOf(group))))
                : List.of(api.groupName(queue, group), api.groupId(queue, group));
    }

    /** The pauses of a queue that are in force. */
    public List<PauseView> pauses(Queue queue) {
        return queue.pausesAt(clocks.now(queue.account())).stream()
                .map(pause -> view(queue, pause))
                .toList();
    }

    private PauseView view(Queue queue, Pause pause) {
        Instant until = pause.isTimed() ? Instant.ofEpochMilli(pause.until()) : null;
        return Optional.ofNullable(pause.consumerGroup())
                .filter(_ -> !queue.isWhollyPausedBy(pause))
                .flatMap(queue::consumerGroup)
                .map(group -> new PauseView(group.name(), shownName(queue, group), until))
                .orElseGet(() -> new PauseView(null, null, until));
    }

    /** {@link AuditLog#origin}, with the names that the screens show. */
    public String origin(String caller, Queue queue, ConsumerGroup group, Map<String, String> filter) {
        Map<String, String> parameters = new HashMap<>(filter);
        parameters.put("group", shownName(queue, group));
        return AuditLog.origin(caller, queue.key(), apis.queueName(queue), redactor.redact(parameters));
    }

    /** The name that the screens show for a queue. */
    public String name(Queue queue) {
        return apis.queueName(queue);
    }

    /** The name that the screens show for a consumer group or dead-letter group. */
    public String shownName(Queue queue, ConsumerGroup group) {
        if (group.isDeadLetterGroup()) {
            return apis.of(queue).deadLetterQueueName(queue, group);
        }
        return apis.of(queue) instanceof ConsumerGroupActions api ? api.shortGroupName(queue, group) : group.name();
    }

    private String shownNames(Queue queue) {
        return queue.allConsumerGroups().stream()
                .map(group -> shownName(queue, group))
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
