package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.bulk.ReplayRepository.Candidate;
import dev.polyqueue.engine.message.archive.ArchiveOriginRepository;
import dev.polyqueue.engine.message.archive.QueuedReplayRepository;
import dev.polyqueue.engine.message.archive.QueuedReplayRepository.Position;
import dev.polyqueue.engine.message.archive.QueuedReplayRepository.QueuedReplay;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Decides which archived messages a replay leaves out. A message and its replays are one, known by their origin. */
@Component
class ReplayPolicy {

    private record Place(Queue queue, ConsumerGroup group) {}

    private final ReplayRepository replays;
    private final ArchiveOriginRepository archives;
    private final QueuedReplayRepository queued;
    private final QueueCache queues;

    ReplayPolicy(
            ReplayRepository replays,
            ArchiveOriginRepository archives,
            QueuedReplayRepository queued,
            QueueCache queues) {
        this.replays = replays;
        this.archives = archives;
        this.queued = queued;
        this.queues = queues;
    }

    /** The origins that must not be sent now, because they would arrive twice or out of their FIFO order. */
    Map<Long, SkipReason> heldBack(BulkOperation operation, List<Archived> messages) {
        List<Candidate> candidates = replays.candidates(operation, messages);
        Map<Long, SkipReason> origins = new HashMap<>();
        queuedOrSentSince(operation.requestedAt(), operation, candidates)
                .forEach(origin -> origins.put(origin, SkipReason.REPLAY_WAITING));
        if (operation.queue().isFifo()) {
            replays.overtaken(operation, candidates)
                    .forEach(origin -> origins.putIfAbsent(origin, SkipReason.OVERTAKEN));
        }
        return origins;
    }

    /** The origins with a replay in the queue or among its dead letters. Deleting from the archive skips them. */
    Set<Long> stillQueued(BulkOperation operation, List<Archived> messages) {
        return queuedOrSentSince(Long.MAX_VALUE, operation, replays.candidates(operation, messages));
    }

    private Set<Long> queuedOrSentSince(long time, BulkOperation operation, List<Candidate> candidates) {
        Set<Long> origins = new HashSet<>();
        for (Place place : placesOfCopies(new Place(operation.queue(), operation.consumerGroup()), candidates)) {
            origins.addAll(replays.alreadyReplayed(place.queue, place.group, candidates, time));
        }
        return origins;
    }

    /**
     * The origins that a replay leaves out of its selection. It checks again what can change meanwhile.
     *
     * @param evenIfRemoved whether the user has asked for messages that an operator has removed
     */
    Map<Long, SkipReason> leftOut(BulkOperation operation, List<Archived> messages, boolean evenIfRemoved) {
        Map<Long, SkipReason> origins = heldBack(operation, messages);
        if (!evenIfRemoved) { // second, so that a replay that is being removed is seen by one of the two
            archives.removed(operation.queue(), operation.consumerGroup(), Archived.origins(messages))
                    .forEach(origin -> origins.putIfAbsent(origin, SkipReason.REPLAY_REMOVED));
        }
        return origins;
    }

    List<QueuedReplay> replaysAmong(BulkOperation operation, List<Queued> locked) {
        List<Position> positions = locked.stream()
                .map(each ->
                        new Position(each.bucket(), each.visibleAt(), each.id(), each.messageGroup(), each.sequence()))
                .toList();
        return queued.among(operation.queue(), operation.consumerGroup(), positions);
    }

    /** The given IDs, and the origins of those that belong to replays in a consumer group or its dead letters. */
    Set<Long> withQueuedOrigins(Queue queue, ConsumerGroup group, Set<Long> ids) {
        Set<Long> all = new HashSet<>(ids);
        for (Place place : withDeadLetters(new Place(queue, group))) {
            all.addAll(queued.originsOf(place.queue, place.group, ids));
        }
        return all;
    }

    /** Tells the archives that an operator has deleted replays, including those where dead letters came from. */
    void recordRemoval(BulkOperation operation, List<QueuedReplay> removed) {
        if (!removed.isEmpty()) {
            Place own = new Place(operation.queue(), operation.consumerGroup());
            List<Long> origins = removed.stream()
                    .map(replay -> replay.origin().id())
                    .distinct()
                    .toList();
            Stream.concat(Stream.of(own), sources(own, removed.stream().map(QueuedReplay::source)))
                    .forEach(place -> archives.markRemoved(place.queue, place.group, origins));
        }
    }

    /** The consumer group, and those that its messages can move to or return from, in the order to search them. */
    private List<Place> placesOfCopies(Place own, List<Candidate> messages) {
        List<Place> places = new ArrayList<>(withDeadLetters(own));
        sources(own, messages.stream().map(Candidate::source)).forEach(places::add);
        if (places.size() > 1) {
            places.add(own); // a copy may have moved there during the search
        }
        return places;
    }

    private List<Place> withDeadLetters(Place own) {
        List<Place> places = new ArrayList<>();
        Set<Integer> seen = new HashSet<>();
        for (Place next = own; next != null && seen.add(next.group.id()); next = deadLettersOf(next)) {
            places.add(next);
        }
        return places;
    }

    private @Nullable Place deadLettersOf(Place source) {
        return source.queue
                .deadLetterGroup(source.group)
                .map(group -> new Place(source.queue, group))
                .or(() -> Optional.ofNullable(source.queue.settings().redrive())
                        .map(Redrive::deadLetterQueue)
                        .flatMap(name -> sibling(source, name)))
                .orElse(null);
    }

    /** Where a redrive returns dead letters to. */
    private Stream<Place> sources(Place deadLetters, Stream<@Nullable String> names) {
        return deadLetters.group.isDeadLetterGroup()
                ? Stream.of(new Place(deadLetters.queue, deadLetters.queue.ownerOf(deadLetters.group)))
                : names.filter(Objects::nonNull).distinct().flatMap(name -> sibling(deadLetters, name).stream());
    }

    private Optional<Place> sibling(Place place, String name) {
        return queues.find(place.queue.key().sibling(name)).map(queue -> new Place(queue, queue.primary()));
    }
}
