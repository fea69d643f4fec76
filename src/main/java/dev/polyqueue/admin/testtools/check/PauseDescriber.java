package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.SourceNameResolver;
import dev.polyqueue.engine.queue.Pause;
import dev.polyqueue.engine.queue.PauseService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.FailureLog;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Tells the author of a failed test which queues are paused. */
@Component
@ConditionalOnTestTools
final class PauseDescriber {

    private static final FailureLog failures = new FailureLog(PauseDescriber.class);

    private final PauseService pauses;
    private final SourceNameResolver names;
    private final ClockRegistry clocks;

    PauseDescriber(PauseService pauses, SourceNameResolver names, ClockRegistry clocks) {
        this.pauses = pauses;
        this.names = names;
        this.clocks = clocks;
    }

    /** A line for each pause in the accounts. A database failure must not replace the test's own, so it gives none. */
    List<String> in(Set<String> accounts) {
        try {
            return accounts.stream()
                    .flatMap(account -> pauses.paused(account).stream())
                    .flatMap(this::describe)
                    .limit(MessageDescriber.MAX_LINES)
                    .toList();
        } catch (RuntimeException failure) {
            failures.log(failure, "Cannot look for paused queues");
            return List.of();
        }
    }

    private Stream<String> describe(Queue queue) {
        long now = clocks.now(queue.account());
        return queue.pausesAt(now).stream().map(pause -> describe(queue, pause, now));
    }

    private String describe(Queue queue, Pause pause, long now) {
        InQueue source = new InQueue(
                queue, queue.allConsumerGroups().stream().filter(pause::covers).toList());
        String end = pause.isTimed()
                ? "for another " + FailureTexts.duration(Duration.ofMillis(pause.until() - now))
                : "until it is resumed";
        return "Queue " + names.label(source) + " is paused " + end + ", so it delivers nothing.";
    }
}
