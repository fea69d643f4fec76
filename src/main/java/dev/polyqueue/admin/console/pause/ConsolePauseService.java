package dev.polyqueue.admin.console.pause;

import dev.polyqueue.admin.console.catalog.PauseView;
import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.console.function.FunctionCatalog;
import dev.polyqueue.admin.console.preview.Preview;
import dev.polyqueue.admin.console.preview.QueuePreviewer;
import dev.polyqueue.admin.console.queue.QueueCountCache;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Pause;
import dev.polyqueue.engine.queue.PauseService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.rollcall.RollCallService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Pauses and resumes queues and consumer groups on behalf of the console. */
@Service
@ConditionalOnConsole
class ConsolePauseService {

    private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(2);

    /** @param messages how many messages the pause covers; null if they could not be counted in time */
    record Outcome(
            Pause pause, List<PauseView> inForce, @Nullable Long messages) {}

    private final QueueCatalog catalog;
    private final QueuePreviewer previewer;
    private final QueueCountCache counts;
    private final PauseService pauses;
    private final QueueService queues;
    private final FunctionCatalog functions;
    private final RollCallService rollCall;
    private final ClockRegistry clocks;

    ConsolePauseService(
            QueueCatalog catalog,
            QueuePreviewer previewer,
            QueueCountCache counts,
            PauseService pauses,
            QueueService queues,
            FunctionCatalog functions,
            RollCallService rollCall,
            ClockRegistry clocks) {
        this.catalog = catalog;
        this.previewer = previewer;
        this.counts = counts;
        this.pauses = pauses;
        this.queues = queues;
        this.functions = functions;
        this.rollCall = rollCall;
        this.clocks = clocks;
    }

    Preview preview(QueueReference reference, @Nullable String group, PauseRequest request) {
        Queue queue = catalog.findToChange(reference);
        long now = clocks.now(queue.account());
        return previewer.pause(queue, pauseOf(queue, group, request.end(now)), now);
    }

    Outcome pause(QueueReference reference, @Nullable String group, PauseRequest request) {
        Queue queue = catalog.findToChange(reference);
        Pause pause = pauseOf(queue, group, request.end(clocks.now(queue.account())));
        Queue paused = set(queue, pause);
        return new Outcome(pause, catalog.pauses(paused), count(paused, pause));
    }

    Outcome resume(QueueReference reference, @Nullable String group) {
        Queue queue = catalog.findToChange(reference);
        Pause none = pauseOf(queue, group, Pause.NONE);
        boolean staysPaused = !queue.isWhollyPausedBy(none)
                && queue.pausesAt(clocks.now(queue.account())).stream()
                        .anyMatch(pause -> pause.consumerGroup() == null
                                && covered(queue, none).stream().anyMatch(pause::covers));
        if (staysPaused) {
            throw InvalidRequestException.conflict("The whole queue is paused. Resume it first");
        }
        Long messages = count(queue, none); // before the consumers take them
        return new Outcome(none, catalog.pauses(set(queue, none)), messages);
    }

    private Pause pauseOf(Queue queue, @Nullable String group, long until) {
        return new Pause(
                group == null ? null : catalog.consumerGroup(queue, group).name(), until);
    }

    private Queue set(Queue queue, Pause pause) {
        Queue changed = pauses.set(queue.key(), pause);
        catalog.refresh();
        queues.refresh(); // wakes the triggers on this server, and finds new ones
        // A trigger holds messages that it has claimed before, so every server must learn of the pause
        if (!functions.mappings(queue.key()::equals).isEmpty()) {
            rollCall.call();
        }
        return changed;
    }

    private @Nullable Long count(Queue queue, Pause pause) {
        List<QueueCountCache.Group> groups = covered(queue, pause).stream()
                .map(group -> new QueueCountCache.Group(queue, group))
                .toList();
        Collection<MessageCounts> counted =
                counts.ofGroups(groups, COUNT_TIMEOUT).values();
        if (counted.size() < groups.size()) {
            return null;
        }
        return counted.stream()
                .mapToLong(each -> each.visible() + each.inFlight() + each.delayed())
                .sum();
    }

    private static List<ConsumerGroup> covered(Queue queue, Pause pause) {
        return queue.allConsumerGroups().stream().filter(pause::covers).toList();
    }
}
