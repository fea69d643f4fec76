package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.history.EventCursor;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Finds the messages that no consumer group, function or subscription got. It reads the history on demand, so that no
 * sender waits while a filter is explained.
 */
@Component
@ConditionalOnTestTools
final class UnmatchedMessageFinder {

    private static final int MAX_SOURCES = 10;
    private static final int MAX_INTENDED = 100_000;

    /** The numbers of the latest events that checks asked for. Numbers are never reused, so a reset can leave them. */
    private final NavigableSet<Long> intended = new ConcurrentSkipListSet<>();

    private final History history;
    private final MessageDescriber describer;

    UnmatchedMessageFinder(History history, MessageDescriber describer) {
        this.history = history;
        this.describer = describer;
    }

    /** Notes that a check has asked for this skip or drop, so that it gets no warning. */
    void markIntended(MessageEvent event) {
        if (intended.add(event.number()) && intended.size() > MAX_INTENDED) {
            intended.pollFirst();
        }
    }

    /** Returns one example since the last reset for each queue and topic: the first near miss, or else the first. */
    List<MessageEvent> examples(Set<String> accounts) {
        return bySource(history.sinceReset(accounts).stream())
                .map(this::example)
                .toList();
    }

    /** Returns one warning for each queue and topic, with the number of its messages and an example. */
    List<String> warnings(Set<String> accounts) {
        EventCursor cursor = new EventCursor(history, accounts, null);
        return bySource(cursor.all().stream().filter(event -> !intended.contains(event.number())))
                .map(events -> describer.unmatched(example(events), events.size(), cursor.isIncomplete()))
                .toList();
    }

    private MessageEvent example(List<MessageEvent> events) {
        return describer.nearFilterMisses(events.stream()).findFirst().orElse(events.getFirst());
    }

    private static Stream<List<MessageEvent>> bySource(Stream<MessageEvent> events) {
        return events
                .filter(UnmatchedMessageFinder::isUnmatched)
                .collect(Collectors.groupingBy(
                        UnmatchedMessageFinder::queueOrTopic, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .limit(MAX_SOURCES);
    }

    /** A topic without subscriptions skips nothing, and is usual in the test of a producer. */
    static boolean isUnmatched(MessageEvent event) {
        return event.source() instanceof InTopic in
                ? event.isNotSelected()
                        && in.subscriptions().size()
                                == in.topic().subscriptions().size()
                : event.type() == EventType.DROPPED;
    }

    private static Object queueOrTopic(MessageEvent event) {
        return event.source() instanceof InQueue in
                ? in.queue().key()
                : ((InTopic) event.source()).topic().key();
    }
}
