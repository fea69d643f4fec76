package dev.polyqueue.admin.console.catalog;

import dev.polyqueue.admin.console.catalog.Candidate.CandidateGroup;
import dev.polyqueue.admin.console.catalog.Candidate.DeadLetterPlace;
import dev.polyqueue.admin.console.catalog.QueueCatalog.Entry;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.platform.spelling.Spelling;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Finds everything that the screens show under a queue's name. */
@Service
@ConditionalOnConsole
class LookupService {

    private static final int MAX_CANDIDATES = 100;

    /** @param group null for the whole queue */
    private record Match(Entry entry, @Nullable ConsumerGroup group) {}

    private final QueueCatalog catalog;
    private final ApiRegistry apis;
    private final ClockRegistry clocks;

    LookupService(QueueCatalog catalog, ApiRegistry apis, ClockRegistry clocks) {
        this.catalog = catalog;
        this.apis = apis;
        this.clocks = clocks;
    }

    /** @throws InvalidRequestException if there is none, or none with the group */
    List<Candidate> candidates(QueueReference reference, @Nullable String group) {
        List<Entry> inScope = catalog.all().stream()
                .filter(entry -> reference.isInScope(entry.queue().key(), apis.of(entry.queue())))
                .toList();
        List<Match> matches = inScope.stream()
                .flatMap(entry -> matches(entry, reference, group == null))
                .toList();
        if (matches.isEmpty()) {
            throw InvalidRequestException.notFound("There is no queue named " + reference.queue()
                    + Spelling.suggestion(reference.queue(), inScope.stream().map(Entry::name))
                            .map(meant -> ". Did you mean " + meant + "?")
                            .orElse(""));
        }
        return (group == null ? matches.stream() : inGroup(matches, group))
                .limit(MAX_CANDIDATES)
                .map(this::candidate)
                .toList();
    }

    /** Leaves out the queues without the group. An only queue stays, because its refusal lists its groups. */
    private Stream<Match> inGroup(List<Match> matches, String group) {
        List<Entry> entries = matches.stream()
                .map(Match::entry)
                .filter(entry -> matches.size() == 1 || catalog.hasGroup(entry.queue(), group))
                .toList();
        if (entries.isEmpty()) {
            throw InvalidRequestException.notFound("No queue with that name has a consumer group named " + group);
        }
        return entries.stream().map(entry -> new Match(entry, catalog.consumerGroup(entry.queue(), group)));
    }

    private Stream<Match> matches(Entry entry, QueueReference reference, boolean withDeadLetterGroups) {
        Queue queue = entry.queue();
        if (reference.matches(entry, apis.of(queue))) {
            return Stream.of(new Match(entry, null));
        }
        return queue.allConsumerGroups().stream()
                .filter(group -> withDeadLetterGroups && group.isDeadLetterGroup())
                .filter(group -> catalog.shownName(queue, group).equals(reference.queue()))
                .map(group -> new Match(entry, group));
    }

    private Candidate candidate(Match match) {
        Queue queue = match.entry().queue();
        ConsumerGroup group = match.group();
        QueueKey key = queue.key();
        return new Candidate(
                match.entry().name(),
                key.name(),
                uniqueName(match.entry()),
                key.provider().queueApi().name(),
                key.account(),
                key.region(),
                key.account().equals(apis.of(queue).defaultAccount()),
                group == null ? null : group.name(),
                group == null ? null : catalog.shownName(queue, group),
                groups(queue, group),
                Instant.ofEpochMilli(clocks.now(key.account())),
                deadLetters(match.entry(), group));
    }

    private List<CandidateGroup> groups(Queue queue, @Nullable ConsumerGroup chosen) {
        if (!(apis.of(queue) instanceof ConsumerGroupActions api)) {
            return List.of();
        }
        return (chosen == null ? queue.allConsumerGroups() : List.of(chosen))
                .stream()
                        .filter(group -> chosen != null
                                || queue.ownerOf(group).primary()
                                || api.isListed(queue, queue.ownerOf(group)))
                        .map(group -> new CandidateGroup(
                                group.name(),
                                catalog.shownName(queue, group),
                                group.isDeadLetterGroup() ? catalog.shownName(queue, queue.ownerOf(group)) : null))
                        .toList();
    }

    /** OCI queues can share a display name with each other, or with a dead-letter queue. */
    private String uniqueName(Entry entry) {
        QueueKey key = entry.queue().key();
        QueueReference byName = new QueueReference(entry.name(), null, null, null);
        boolean isShared = catalog.paced().stream()
                .filter(other -> !other.queue().key().equals(key))
                .filter(other -> other.queue().key().sibling(key.name()).equals(key))
                .anyMatch(other -> matches(other, byName, true).findAny().isPresent());
        return isShared ? key.name() : entry.name();
    }

    /** A queue can both get and make dead letters. One that seems to do neither may hold a topic's, or old ones. */
    private List<DeadLetterPlace> deadLetters(Entry entry, @Nullable ConsumerGroup group) {
        Queue queue = entry.queue();
        String key = queue.key().name();
        List<DeadLetterPlace> places = new ArrayList<>();
        queue.allConsumerGroups().stream()
                .filter(ConsumerGroup::isDeadLetterGroup)
                .filter(dead -> group == null
                        || group.id() == dead.id()
                        || group.id() == queue.ownerOf(dead).id())
                .forEach(dead ->
                        places.add(new DeadLetterPlace(catalog.shownName(queue, dead), key, dead.name(), null)));
        Redrive redrive = queue.settings().redrive();
        String other = redrive == null ? null : redrive.deadLetterQueue();
        if (other != null && exists(queue.key().sibling(other))) {
            places.add(new DeadLetterPlace(other, other, null, key));
        }
        if (places.isEmpty() || !entry.sources().isEmpty()) {
            places.addFirst(new DeadLetterPlace(entry.name(), key, group == null ? null : group.name(), null));
        }
        return places;
    }

    private boolean exists(QueueKey key) {
        return catalog.paced().stream().anyMatch(entry -> entry.queue().key().equals(key));
    }
}
