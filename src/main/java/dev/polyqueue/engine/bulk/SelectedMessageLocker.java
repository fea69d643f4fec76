package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.bulk.CurrentMessageRepository.Current;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import dev.polyqueue.engine.message.fifo.MessageGroupRepository;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Decides which of the selected messages an action applies to, and locks them where they are now: those that nobody has
 * received since their selection, or all if they are {@linkplain BulkOperation#evenIfReceived named}.
 */
@Component
class SelectedMessageLocker {

    /** The {@code lastReceive} in tasks that earlier versions have stored. Any move then counts as a receive. */
    static final long NOT_RECORDED = -1;

    /** A lock may be only a heartbeat's. Waiting for it in the database could deadlock with the writer. */
    private static final Duration MAX_WAIT = Duration.ofMillis(500);

    private static final Duration PAUSE = Duration.ofMillis(10);

    private final CurrentMessageRepository repository;
    private final MessageGroupRepository messageGroups;

    SelectedMessageLocker(CurrentMessageRepository repository, MessageGroupRepository messageGroups) {
        this.repository = repository;
        this.messageGroups = messageGroups;
    }

    /** Returns the current positions by ID. Those of a FIFO release include the rest of each batch. */
    Map<Long, Queued> lock(BulkOperation operation, List<Queued> messages, long now) {
        Map<Long, Queued> selected = byId(messages.stream());
        List<Current> locked =
                operation.queue().isFifo() ? lockFifo(operation, selected, now) : lockStandard(operation, selected);
        return byId(locked.stream().map(Current::position));
    }

    /** Like {@link #lock}, without the locks. */
    Map<Long, Queued> find(BulkOperation operation, List<Queued> messages, long now) {
        Map<Long, Queued> selected = byId(messages.stream());
        List<Current> found =
                operation.queue().isFifo() ? findFifo(operation, selected, now) : findStandard(operation, selected);
        return byId(found.stream().map(Current::position));
    }

    private List<Current> findStandard(BulkOperation operation, Map<Long, Queued> selected) {
        List<Current> found =
                new ArrayList<>(meant(operation, selected, repository.follow(operation, selected.values())));
        if (operation.evenIfReceived()) {
            Map<Long, Queued> missing = new HashMap<>(selected);
            found.forEach(message -> missing.remove(message.id()));
            found.addAll(repository.search(operation, missing.values()));
        }
        return found;
    }

    private static Map<Long, Queued> byId(Stream<Queued> messages) {
        return messages.collect(Collectors.toMap(Queued::id, message -> message, (first, _) -> first));
    }

    private List<Current> lockStandard(BulkOperation operation, Map<Long, Queued> selected) {
        List<Current> locked = new ArrayList<>(repository.lock(operation, selected.values()));
        Map<Long, Queued> missing = new HashMap<>(selected);
        locked.forEach(message -> missing.remove(message.id()));
        Deadline deadline = Deadline.after(MAX_WAIT);
        boolean hasSearched = false;
        while (!missing.isEmpty()) {
            List<Current> moved =
                    new ArrayList<>(meant(operation, selected, repository.follow(operation, missing.values())));
            moved.forEach(message -> missing.remove(message.id()));
            if (operation.evenIfReceived() && !missing.isEmpty()) {
                moved.addAll(repository.search(operation, missing.values()));
                if (!hasSearched) { // in a large queue, one search outlasts the wait
                    deadline = Deadline.after(MAX_WAIT);
                    hasSearched = true;
                }
            }
            missing.clear();
            moved.forEach(message -> missing.put(message.id(), message.position()));
            for (Current message : repository.lock(operation, missing.values())) {
                locked.add(message);
                missing.remove(message.id());
            }
            if (missing.isEmpty() || deadline.hasPassed()) {
                break;
            }
            Deadline.after(PAUSE).await();
        }
        return meant(operation, selected, locked);
    }

    private List<Current> lockFifo(BulkOperation operation, Map<Long, Queued> selected, long now) {
        Queue queue = operation.queue();
        // A redrive's destination can be in the same queue, and must be locked at once so that the lock order holds
        List<ConsumerGroup> owners = operation.action() == BulkAction.REDRIVE
                ? queue.allConsumerGroups()
                : List.of(operation.consumerGroup());
        messageGroups.lock(selected.values().stream()
                .flatMap(message ->
                        owners.stream().map(owner -> MessageGroupKey.of(queue, owner, message.messageGroup())))
                .toList());
        return findFifo(operation, selected, now);
    }

    private List<Current> findFifo(BulkOperation operation, Map<Long, Queued> selected, long now) {
        List<Current> meant = meant(operation, selected, repository.findFifo(operation, selected.values()));
        return operation.action() == BulkAction.RELEASE ? wholeBatches(operation, selected, meant, now) : meant;
    }

    /**
     * Releasing a part of a batch would leave its message group blocked, or break its order. So the others in flight
     * are released too, or else none, if one of them has been received since.
     */
    private List<Current> wholeBatches(
            BulkOperation operation, Map<Long, Queued> selected, List<Current> meant, long now) {
        List<Current> inFlight =
                meant.stream().filter(message -> message.isInFlight(now)).toList();
        Map<String, Long> latestReceives = inFlight.stream()
                .collect(Collectors.toMap(SelectedMessageLocker::groupOf, Current::receivedAt, Math::max));
        Set<Long> meantIds = meant.stream().map(Current::id).collect(Collectors.toSet());
        List<Current> others =
                repository
                        .findReceivedInGroups(
                                operation,
                                inFlight.stream().map(Current::position).toList())
                        .stream()
                        .filter(other -> other.isInFlight(now) && !meantIds.contains(other.id()))
                        .toList();
        Set<String> receivedSince = others.stream()
                .filter(_ -> !operation.evenIfReceived())
                .filter(other -> selected.containsKey(other.id())
                        || other.receivedAt() > latestReceives.getOrDefault(groupOf(other), 0L))
                .map(SelectedMessageLocker::groupOf)
                .collect(Collectors.toSet());
        return Stream.concat(meant.stream(), others.stream())
                .filter(message -> !receivedSince.contains(groupOf(message)))
                .toList();
    }

    private static String groupOf(Current message) {
        return message.position().messageGroup();
    }

    private static List<Current> meant(BulkOperation operation, Map<Long, Queued> selected, List<Current> found) {
        return found.stream()
                .filter(message -> {
                    Queued seen = selected.get(message.id());
                    return seen != null && (operation.evenIfReceived() || !isReceivedSince(message.position(), seen));
                })
                .toList();
    }

    private static boolean isReceivedSince(Queued current, Queued seen) {
        return seen.lastReceive() == NOT_RECORDED
                ? current.visibleAt() != seen.visibleAt()
                : current.lastReceive() != seen.lastReceive();
    }
}
