package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.message.archive.ArchiveOutcome;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.message.search.Reread;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.redrive.MessageTransfer;
import dev.polyqueue.engine.task.DestinationResolver;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/** Works out what a bulk action will do. It asks what the action asks, but takes no locks. */
@Service
public class BulkPlanner {

    private final SelectedMessageLocker locker;
    private final MessageTransfer transfer;
    private final ReplayPolicy replays;
    private final ArchivePolicy archives;
    private final MessageSearchService search;
    private final QueueCache queues;
    private final ClockRegistry clocks;
    private final TransactionRunner transactions;

    BulkPlanner(
            SelectedMessageLocker locker,
            MessageTransfer transfer,
            ReplayPolicy replays,
            ArchivePolicy archives,
            MessageSearchService search,
            QueueCache queues,
            ClockRegistry clocks,
            TransactionRunner transactions) {
        this.locker = locker;
        this.transfer = transfer;
        this.replays = replays;
        this.archives = archives;
        this.search = search;
        this.queues = queues;
        this.clocks = clocks;
        this.transactions = transactions;
    }

    /** Begins the plan of a task whose messages are selected next. */
    public BulkPlan begin(BulkTask task, Queue queue, ConsumerGroup group, BulkScope scope) {
        return begin(new BulkOperation(queue, group, task.action(), task.createdAt(), false), scope);
    }

    /** What {@link BulkTaskService#apply} would do. The snapshot keeps a consumer's retries from hiding a message. */
    @Transactional(
            readOnly = true,
            isolation = Isolation.REPEATABLE_READ,
            timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public BulkEffect effectOn(
            Queue queue,
            ConsumerGroup group,
            BulkAction action,
            List<MessagePosition> messages,
            boolean evenIfReceived) {
        BulkOperation operation =
                new BulkOperation(queue, group, action, clocks.service().now(), evenIfReceived);
        BulkPlan plan = begin(operation, BulkScope.KEYS);
        List<MessagePosition> waiting = action.isOnArchive() ? messages : locate(operation, Queued.all(messages));
        long now = clocks.now(queue.account()); // after the snapshot, or its newest messages would seem hidden
        plan.add(List.of(), messages.size() - waiting.size(), now);
        Set<MessagePosition> chosen = Set.copyOf(messages);
        while (!waiting.isEmpty()) {
            Reread step = search.reread(queue, group, BulkTaskService.firstStep(waiting), false);
            waiting = waiting.subList(step.passed(), waiting.size());
            // A replay changes the position, so that a repeated request does not send the message twice
            List<FoundMessage> found = step.messages().stream()
                    .filter(each -> action != BulkAction.REPLAY || chosen.contains(each.position()))
                    .toList();
            plan.add(found, step.passed() - found.size(), now);
        }
        return plan.effect();
    }

    private List<MessagePosition> locate(BulkOperation operation, List<Queued> messages) {
        Map<Long, Queued> current =
                locker.find(operation, messages, clocks.now(operation.queue().account()));
        return BulkActionRunner.inOrder(messages, current).stream()
                .sorted(Comparator.comparing(Queued::messageGroup).thenComparingLong(Queued::sequence))
                .map(MessagePosition.class::cast)
                .toList();
    }

    private BulkPlan begin(BulkOperation operation, BulkScope scope) {
        DestinationResolver destinations =
                new DestinationResolver(queues, operation.queue(), operation.onlyDestination());
        SkipRule rule = switch (operation.action()) {
            case SELECT, ERASE, ERASE_ARCHIVED -> (_, _) -> Map.of();
            case DELETE_ARCHIVED -> (messages, _) -> withQueuedReplays(operation, messages);
            case DELETE ->
                (messages, now) -> SkipRule.byId(
                        messages,
                        found -> found.state(operation.queue(), now) == MessageState.IN_FLIGHT
                                        && !scope.includesInFlight()
                                ? SkipReason.IN_FLIGHT
                                : null);
            case RELEASE -> new ReleaseRule(operation, scope);
            case REDRIVE -> new RedriveRule(operation, scope, destinations);
            case REPLAY -> replayRule(operation, scope);
        };
        Duration archivedFor = archives.isSuspended() ? Duration.ZERO : archives.periodOf(operation.queue());
        return new BulkPlan(operation, scope, rule, destinations, archivedFor);
    }

    private Map<Long, SkipReason> withQueuedReplays(BulkOperation operation, List<FoundMessage> messages) {
        List<Archived> replayed =
                archived(messages).stream().filter(Archived::wasReplayed).toList();
        Set<Long> queued =
                replayed.isEmpty() ? Set.of() : transactions.call(() -> replays.stillQueued(operation, replayed));
        return replayed.stream()
                .filter(message -> queued.contains(message.originId()))
                .collect(Collectors.toMap(Archived::id, _ -> SkipReason.REPLAY_WAITING, (first, _) -> first));
    }

    /** A task finds the messages with the same origin when it sorts them, because they can be millions. */
    private SkipRule replayRule(BulkOperation operation, BulkScope scope) {
        Set<Long> origins = new HashSet<>();
        return (messages, _) -> {
            Map<Long, SkipReason> byOrigin =
                    transactions.call(() -> replays.leftOut(operation, archived(messages), scope.includesRemoved()));
            return SkipRule.byId(messages, found -> {
                Archived position = (Archived) found.position();
                if (found.outcome() == ArchiveOutcome.REMOVED && !scope.includesRemoved()) {
                    return SkipReason.REMOVED;
                }
                if (scope.skipsReplayed() && position.wasReplayed()) {
                    return SkipReason.REPLAYED;
                }
                return scope.isByKeys() && !origins.add(position.originId())
                        ? SkipReason.SAME_MESSAGE
                        : byOrigin.get(position.originId());
            });
        };
    }

    private static List<Archived> archived(List<FoundMessage> messages) {
        return Archived.all(messages.stream().map(FoundMessage::position).toList());
    }

    private static List<Queued> queued(List<FoundMessage> messages) {
        return Queued.all(messages.stream().map(FoundMessage::position).toList());
    }

    private final class ReleaseRule implements SkipRule {

        private final BulkOperation operation;
        private final BulkScope scope;

        /** What the previous step releases. A batch can span two steps. */
        private Set<Long> previous = Set.of();

        private long further;

        ReleaseRule(BulkOperation operation, BulkScope scope) {
            this.operation = operation;
            this.scope = scope;
        }

        @Override
        public Map<Long, SkipReason> apply(List<FoundMessage> messages, long now) {
            Map<Long, SkipReason> reasons = SkipRule.byId(messages, found -> {
                MessageState state = found.state(operation.queue(), now);
                boolean isHidden = state == MessageState.IN_FLIGHT || state == MessageState.DELAYED;
                if (isHidden || scope.isByKeys()) {
                    return null;
                }
                return state == MessageState.VISIBLE ? SkipReason.VISIBLE : SkipReason.EXPIRED;
            });
            List<Queued> wanted = queued(messages).stream()
                    .filter(message -> !reasons.containsKey(message.id()))
                    .toList();
            if (operation.queue().isFifo() && !wanted.isEmpty()) {
                Set<Long> released = transactions
                        .call(() -> locker.find(operation, wanted, now))
                        .keySet();
                further +=
                        released.stream().filter(id -> !previous.contains(id)).count();
                previous = released;
                for (Queued message : wanted) {
                    if (released.contains(message.id())) {
                        further--;
                    } else {
                        reasons.put(message.id(), SkipReason.BATCH_RECEIVED);
                    }
                }
            }
            return reasons;
        }

        @Override
        public long further() {
            return further;
        }
    }

    private final class RedriveRule implements SkipRule {

        private final BulkOperation operation;
        private final BulkScope scope;
        private final DestinationResolver destinations;

        /** How far the previous step has read each FIFO group, so that a long one is read only once. */
        private Map<String, Long> readUntil = Map.of();

        private Map<String, Long> firstHidden = Map.of();

        RedriveRule(BulkOperation operation, BulkScope scope, DestinationResolver destinations) {
            this.operation = operation;
            this.scope = scope;
            this.destinations = destinations;
        }

        @Override
        public Map<Long, SkipReason> apply(List<FoundMessage> messages, long now) {
            long visibleBy = operation.visibleBy(now);
            if (operation.queue().isFifo()) {
                findHidden(queued(messages), visibleBy);
            }
            return SkipRule.byId(messages, found -> {
                Queued position = (Queued) found.position();
                String source = found.message().deadLetterSource();
                if (found.state(operation.queue(), now) == MessageState.EXPIRED && !scope.isByKeys()) {
                    return SkipReason.EXPIRED;
                }
                if (position.visibleAt() > visibleBy) {
                    return found.receiveCount() > 0 ? SkipReason.IN_FLIGHT : SkipReason.DELAYED;
                }
                if (position.sequence() > firstHidden.getOrDefault(position.messageGroup(), Long.MAX_VALUE)) {
                    return SkipReason.BLOCKED;
                }
                if (destinations.find(source).isEmpty()) {
                    return source == null ? SkipReason.NO_SOURCE : SkipReason.SOURCE_MISSING;
                }
                return null;
            });
        }

        private void findHidden(List<Queued> messages, long visibleBy) {
            Map<String, Long> until =
                    messages.stream().collect(Collectors.toMap(Queued::messageGroup, Queued::sequence, Math::max));
            Map<String, Long> hidden = new HashMap<>(transactions.call(() ->
                    transfer.firstHidden(operation.queue(), operation.consumerGroup(), readUntil, until, visibleBy)));
            hidden.putAll(firstHidden);
            hidden.keySet().retainAll(until.keySet());
            firstHidden = hidden;
            readUntil = until;
        }
    }
}
