package dev.polyqueue.admin.testtools.check;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.admin.testtools.AccountState;
import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.history.EventCursor;
import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.admin.testtools.history.EventSource.ToPhone;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageCopy;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import dev.polyqueue.admin.testtools.history.SourceNameResolver;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.testtools.ServerState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Warns if a queue that a test has waited for was idle for the wrong reason: it had no messages, or they were
 * dead-lettered. The warnings are worked out on demand, because the rest of the test may still settle them.
 */
@Component
@ConditionalOnTestTools
final class IdleWarningTracker implements AccountState, ServerState {

    private static final int MAX_ACCOUNTS = 1_000;
    private static final int MAX_AWAITED = 100;
    private static final int MAX_CHECKED = 1_000;
    private static final int MAX_WARNINGS = 10;

    /** What the current test has done in one account. Guarded by the enclosing instance. */
    private static final class Test {

        /** The consumer groups of each {@code awaitIdle} that has passed, by their identities. */
        final Map<Set<Object>, List<EventSource>> awaited = new LinkedHashMap<>();

        /** The identities of the dead-letter queues that a check has looked at. */
        final Set<Object> checkedQueues = new HashSet<>();

        /** The identities of the consumer groups whose {@code deadLettered} events a check has returned. */
        final Set<Object> checkedOrigins = new HashSet<>();
    }

    private final Map<String, Test> tests = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(MAX_ACCOUNTS)
            .<String, Test>build()
            .asMap();

    private final History history;
    private final SourceNameResolver names;
    private final MessageDescriber describer;

    IdleWarningTracker(History history, SourceNameResolver names, MessageDescriber describer) {
        this.history = history;
        this.names = names;
        this.describer = describer;
    }

    /** Notes that {@code awaitIdle} has passed for these consumer groups. */
    synchronized void awaited(List<EventSource> groups) {
        Test test = test(groups.getFirst());
        if (test.awaited.size() < MAX_AWAITED) {
            test.awaited.put(identities(groups.stream()), groups);
        }
    }

    /** Notes the events that a check or a list has returned. One that selects everything checks nothing. */
    void checked(EventFilter filter, List<MessageEvent> events) {
        for (MessageEvent event : events) {
            if (event.type() == EventType.DEAD_LETTERED && filter.namesType(EventType.DEAD_LETTERED)) {
                checkedDeadLetter(event);
            } else if (filter.sources().isAboutQueues()) {
                checkedQueue(event.source());
            }
        }
    }

    /** Notes that the test has got a {@code deadLettered} event that it asked for. */
    synchronized void checkedDeadLetter(MessageEvent event) {
        add(test(event.source()).checkedOrigins, event.source());
    }

    private synchronized void checkedQueue(EventSource source) {
        add(test(source).checkedQueues, source);
    }

    private static void add(Set<Object> checked, EventSource source) {
        if (checked.size() < MAX_CHECKED) {
            checked.add(source.identity());
        }
    }

    private Test test(EventSource source) {
        return tests.computeIfAbsent(source.account(), _ -> new Test());
    }

    /** Returns the warnings about the accounts' current test. */
    List<String> of(Set<String> accounts) {
        Test test = copy(accounts);
        if (test.awaited.isEmpty()) {
            return List.of();
        }
        EventCursor cursor = new EventCursor(history, accounts, null);
        List<MessageEvent> events = cursor.next();
        Stream<String> unused = cursor.isIncomplete() ? Stream.empty() : unused(test, events);
        return Stream.concat(deadLettered(test, events), unused)
                .limit(MAX_WARNINGS)
                .toList();
    }

    private synchronized Test copy(Set<String> accounts) {
        Test all = new Test();
        accounts.stream()
                .flatMap(account -> Stream.ofNullable(tests.get(account)))
                .forEach(test -> {
                    all.awaited.putAll(test.awaited);
                    all.checkedQueues.addAll(test.checkedQueues);
                    all.checkedOrigins.addAll(test.checkedOrigins);
                });
        return all;
    }

    private Stream<String> unused(Test test, List<MessageEvent> events) {
        Set<Object> used = identities(events.stream().map(MessageEvent::source).distinct());
        return test.awaited.values().stream()
                .filter(groups -> groups.stream().noneMatch(group -> used.contains(group.identity())))
                .flatMap(groups -> whyUnused(groups, events).stream());
    }

    /** Empty if filters lost the messages that were meant for the groups, because that has its own warning. */
    private Optional<String> whyUnused(List<EventSource> groups, List<MessageEvent> events) {
        InQueue first = (InQueue) groups.getFirst();
        QueueKey queue = first.queue().key();
        List<MessageEvent> offered = events.stream()
                .filter(event -> !first.isDeadLetterGroup() && isOfferedTo(queue, event))
                .toList();
        if (offered.stream().anyMatch(UnmatchedMessageFinder::isUnmatched)) {
            return Optional.empty();
        }
        Set<Object> awaited = identities(groups.stream());
        Optional<MessageEvent> skip = offered.stream()
                .flatMap(event -> event.source() instanceof InTopic in
                        ? Stream.of(
                                event.narrowedTo(each -> queue.equals(in.topic().queueOf(each))))
                        : names
                                .skip(event, group -> awaited.contains(new InQueue(first.queue(), group).identity()))
                                .stream())
                .findFirst();
        return Optional.of("The idle check proved nothing because no message reached "
                + (groups.size() == 1 ? names.label(first) : names.name(first)) + " during the test. "
                + skip.map(describer::skip).orElse("Do both the test and the application use that queue?")
                + " To check that it stays empty, use expectNone (expect_none in Python).");
    }

    /** Whether the message was sent to the queue, or would have been but for a subscription's filter. */
    private static boolean isOfferedTo(QueueKey queue, MessageEvent event) {
        return switch (event.source()) {
            case InTopic in ->
                event.isNotSelected()
                        && in.subscriptions().stream().map(in.topic()::queueOf).anyMatch(queue::equals);
            case InQueue in ->
                in.queue().key().equals(queue) && (event.type() == EventType.SENT || event.type() == EventType.DROPPED);
            case ToPhone _ -> false;
        };
    }

    private Stream<String> deadLettered(Test test, List<MessageEvent> events) {
        Set<Object> origins = identities(test.awaited.values().stream().flatMap(List::stream));
        origins.removeAll(test.checkedOrigins);
        Map<Object, List<MessageEvent>> unchecked = new LinkedHashMap<>();
        for (int i = 0; i + 1 < events.size(); i++) {
            MessageEvent event = events.get(i);
            if (event.type() == EventType.DEAD_LETTERED
                    && origins.contains(event.source().identity())
                    && !test.checkedQueues.contains(
                            events.get(i + 1).source().identity())) { // the next event is its arrival
                unchecked
                        .computeIfAbsent(event.source().identity(), _ -> new ArrayList<>())
                        .add(event);
            }
        }
        return unchecked.values().stream().map(deadLetters -> describe(deadLetters, events));
    }

    private String describe(List<MessageEvent> deadLetters, List<MessageEvent> events) {
        MessageEvent first = deadLetters.getFirst();
        InQueue origin = (InQueue) first.source();
        String failure = MessageCopy.in(List.of(origin), events).stream()
                .filter(copy -> copy.last().number() == first.number())
                .map(MessageDescriber::failure)
                .collect(Collectors.joining());
        return "The idle check passed, but " + FailureTexts.count(deadLetters.size(), "message")
                + (deadLetters.size() == 1 ? " was" : " were") + " dead-lettered from " + names.label(origin)
                + " instead of being processed" + (deadLetters.size() == 1 ? ": " : ". The first: ")
                + describer.message(first) + ". If that is intended, expect a sent event in "
                + names.deadLetterQueue(origin) + "." + failure;
    }

    private static Set<Object> identities(Stream<EventSource> sources) {
        return sources.flatMap(source -> source.split().stream())
                .map(EventSource::identity)
                .collect(Collectors.toCollection(HashSet::new));
    }

    @Override
    public synchronized void reset(Set<String> accounts) {
        accounts.forEach(tests::remove);
    }

    @Override
    public synchronized void clear() {
        tests.clear();
    }
}
