package dev.polyqueue.admin.testtools.check;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import dev.polyqueue.admin.testtools.history.SourceNameResolver;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Fails a test whose dead letter proves nothing: the consumer went on to delete the message, so it was only slower than
 * {@link DeadLetterClock}.
 */
@Component
@ConditionalOnTestTools
final class DeadLetterVerifier {

    private static final int MAX_EVENTS = 10_000;

    /** The numbers of the dead letters that the clock has returned, and of the late deletes that checks asked for. */
    private final Set<Long> returned = Collections.newSetFromMap(Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(MAX_EVENTS)
            .<Long, Boolean>build()
            .asMap());

    private final History history;
    private final SourceNameResolver names;
    private final MessageDescriber describer;

    DeadLetterVerifier(History history, SourceNameResolver names, MessageDescriber describer) {
        this.history = history;
        this.names = names;
        this.describer = describer;
    }

    void markReturned(MessageEvent event) {
        returned.add(event.number());
    }

    boolean wasReturned(MessageEvent event) {
        return returned.contains(event.number());
    }

    /** Notes the events that a check or a list has returned. One that selects everything expects nothing. */
    void checked(EventFilter filter, List<MessageEvent> events) {
        if (filter.namesType(EventType.LATE_DELETE)) {
            events.stream()
                    .filter(event -> event.type() == EventType.LATE_DELETE)
                    .forEach(this::markReturned);
        }
    }

    /** Fails with {@link CheckFailedException}. One expected late delete covers all of its message's deliveries. */
    void verify(Set<String> accounts) {
        List<MessageEvent> events = history.sinceReset(accounts);
        Set<Object> deadLetters = returnedCopies(events, EventType.DEAD_LETTERED);
        deadLetters.removeAll(returnedCopies(events, EventType.LATE_DELETE));
        for (MessageEvent event : events) {
            if (event.type() == EventType.LATE_DELETE && deadLetters.contains(copy(event))) {
                throw CheckFailedException.conflict("LateDelete", explain(event), accounts);
            }
        }
    }

    private Set<Object> returnedCopies(List<MessageEvent> events, EventType type) {
        return events.stream()
                .filter(event -> event.type() == type && wasReturned(event))
                .map(DeadLetterVerifier::copy)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static Object copy(MessageEvent event) {
        return List.of(event.source().identity(), event.message());
    }

    private String explain(MessageEvent late) {
        return "The test expected the consumer of " + names.label(late.source())
                + " to fail until a message was dead-lettered, but the consumer accepted it too late. "
                + describer.message(late) + ": " + late.detail()
                + ".\nTo give the consumer more time, raise processingTime (processing_time in Python)."
                + " If it is meant to be late, expect a lateDelete event.";
    }
}
