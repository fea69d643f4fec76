package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import dev.polyqueue.admin.testtools.history.SourceNameResolver;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Finds the consumers that outlasted a visibility timeout, unless the test made them. */
@Component
@ConditionalOnTestTools
final class LateConsumerFinder {

    private static final int MAX_QUEUES = 10;

    private final History history;
    private final SourceNameResolver names;
    private final MessageDescriber describer;

    LateConsumerFinder(History history, SourceNameResolver names, MessageDescriber describer) {
        this.history = history;
        this.names = names;
        this.describer = describer;
    }

    /** Returns one warning for each queue, about what has happened since the last reset. */
    List<String> warnings(Set<String> accounts) {
        return history.sinceReset(accounts).stream()
                .filter(MessageEvent::isLateByItself)
                .collect(Collectors.groupingBy(
                        event -> ((InQueue) event.source()).queue().key(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .limit(MAX_QUEUES)
                .map(this::warning)
                .toList();
    }

    private String warning(List<MessageEvent> events) {
        MessageEvent first = events.getFirst();
        long messages = events.stream().map(MessageEvent::message).distinct().count();
        return "A consumer of " + names.label(first.source()) + " outlasted the visibility timeout, so "
                + FailureTexts.count(messages, "message") + " could be processed twice. " + describer.message(first)
                + ": " + first.detail() + ". Raise the timeout, or extend it while the consumer works.";
    }
}
