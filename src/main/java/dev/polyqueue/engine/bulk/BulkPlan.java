package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.bulk.BulkEffect.Caveat;
import dev.polyqueue.engine.bulk.BulkEffect.Destination;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.ReplayOrigin;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.task.DestinationResolver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Sorts the chosen messages, step by step, into those that an action takes and those that it leaves, and counts them.
 * A task stores only the first kind, so it never does more than its preview says.
 */
public final class BulkPlan {

    private static final int MAX_ORIGINS = 10_000;

    /**
     * What a task stores for one step.
     *
     * @param skipped the messages that it does not store
     */
    public record Step(List<MessagePosition> positions, BulkResult skipped) {}

    private final BulkOperation operation;
    private final BulkScope scope;
    private final SkipRule rule;
    private final DestinationResolver destinations;
    private final Duration archivedFor;

    private final Map<SkipReason, Long> left = new EnumMap<>(SkipReason.class);
    private final Map<Caveat, Long> caveats = new EnumMap<>(Caveat.class);
    private final Map<String, Long> redrivenByQueue = new TreeMap<>();
    private final Set<Long> origins = new HashSet<>();
    private long taken;
    private boolean hasMarks;

    /** @param archivedFor how long a deleted message would stay in the archive */
    BulkPlan(
            BulkOperation operation,
            BulkScope scope,
            SkipRule rule,
            DestinationResolver destinations,
            Duration archivedFor) {
        this.operation = operation;
        this.scope = scope;
        this.rule = rule;
        this.destinations = destinations;
        this.archivedFor = archivedFor;
    }

    /**
     * @param messages in a FIFO queue, the steps must follow the order of each message group
     * @param changed the number of further messages, which have been received or are gone
     * @param now the time on the account's clock
     */
    public Step add(List<FoundMessage> messages, long changed, long now) {
        List<MessagePosition> positions = new ArrayList<>();
        BulkResult skipped = leave(SkipReason.CHANGED, changed);
        Map<Long, SkipReason> reasons = messages.isEmpty() ? Map.of() : rule.apply(messages, now);
        for (FoundMessage found : messages) {
            SkipReason reason = reasons.get(found.position().id());
            if (reason == null) {
                take(found, now);
                positions.add(found.position());
            } else if (found.position() instanceof Archived archived && !scope.isByKeys()) {
                positions.add(SelectedMessageRepository.leftOut(archived, reason)); // counted once for each origin
                hasMarks = true;
            } else {
                skipped = skipped.plus(leave(reason, 1));
            }
        }
        return new Step(positions, skipped);
    }

    private BulkResult leave(SkipReason reason, long messages) {
        add(left, reason, messages);
        return reason.result(messages);
    }

    private void take(FoundMessage found, long now) {
        taken++;
        Message message = found.message();
        BulkAction action = operation.action();
        MessageState state = found.state(now);
        boolean mayBeHeld = state == MessageState.IN_FLIGHT || (operation.evenIfReceived() && !action.isOnArchive());
        if (mayBeHeld && action != BulkAction.RELEASE) {
            add(caveats, Caveat.IN_FLIGHT, 1);
        }
        if (state == MessageState.DELAYED && action != BulkAction.DELETE) {
            add(caveats, Caveat.DELAYED, 1);
        }
        if (action == BulkAction.REDRIVE) {
            Queue destination = destinations.find(message.deadLetterSource()).orElseThrow();
            add(redrivenByQueue, destination.key().name(), 1);
            add(caveats, Caveat.FINISHED, message.attempts().wasFinishedBeforeLatestMove() ? 1 : 0);
        } else if (found.position() instanceof Archived archived) {
            add(caveats, Caveat.REPLAYED, archived.wasReplayed() ? 1 : 0);
        }
        if (action.deletes()) {
            long origin = ReplayOrigin.of(message.id(), message.sequence(), message.attributes())
                    .id();
            if (origins.size() <= MAX_ORIGINS) {
                origins.add(origin);
            }
            add(caveats, Caveat.REPLAYED, state != MessageState.ARCHIVED && origin != message.id() ? 1 : 0);
        }
    }

    /** Whether the task has stored archived messages that it must leave out when it sorts them. */
    boolean hasMarks() {
        return hasMarks;
    }

    /** Replaces the counts of archived rows with those of their origins. */
    void recount(SelectedMessageRepository.Sorted sorted) {
        taken = sorted.taken();
        caveats.remove(Caveat.REPLAYED);
        add(caveats, Caveat.REPLAYED, sorted.replayed());
        sorted.left().forEach(this::leave);
    }

    private static <K> void add(Map<K, Long> counts, K key, long messages) {
        if (messages > 0) {
            counts.merge(key, messages, Long::sum);
        }
    }

    public BulkEffect effect() {
        Map<Caveat, Long> all = new EnumMap<>(caveats);
        add(all, Caveat.REST_OF_BATCH, rule.further());
        return new BulkEffect(
                operation.queue(),
                operation.consumerGroup(),
                operation.action(),
                taken,
                taken == 0 ? List.of() : destinations(),
                left,
                all,
                origins.size() > MAX_ORIGINS ? null : origins);
    }

    private List<Destination> destinations() {
        Queue queue = operation.queue();
        ConsumerGroup group = operation.consumerGroup();
        return switch (operation.action()) {
            case SELECT, RELEASE, DELETE_ARCHIVED, ERASE, ERASE_ARCHIVED -> List.of();
            case DELETE ->
                archivedFor.isZero() ? List.of() : List.of(new Destination(queue, group, archivedFor, taken));
            case REPLAY -> List.of(new Destination(queue, group, null, taken));
            case REDRIVE ->
                redrivenByQueue.entrySet().stream()
                        .map(each -> {
                            Queue target = destinations.find(each.getKey()).orElseThrow();
                            ConsumerGroup owner = group.isDeadLetterGroup() ? queue.ownerOf(group) : target.primary();
                            return new Destination(target, owner, null, each.getValue());
                        })
                        .toList();
        };
    }
}
