package dev.polyqueue.admin.console.task;

import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.Reread;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;

/** Reads selected messages step by step, without those that have been received since or are gone. */
public final class SelectionReader {

    static final int MAX_PER_STEP = 500;

    private final MessageSearchService search;
    private final Queue queue;
    private final ConsumerGroup group;
    private final long size;
    private final LongFunction<List<MessagePosition>> positionsAfter;
    private final Set<Long> excepted;
    private List<MessagePosition> waiting = List.of();
    private long passed;

    /** @param positionsAfter returns some positions after the given number; none if they are no longer stored */
    SelectionReader(
            MessageSearchService search,
            Queue queue,
            ConsumerGroup group,
            long size,
            LongFunction<List<MessagePosition>> positionsAfter,
            Set<Long> excepted) {
        this.search = search;
        this.queue = queue;
        this.group = group;
        this.size = size;
        this.positionsAfter = positionsAfter;
        this.excepted = excepted;
    }

    public boolean hasNext() {
        return passed < size || !waiting.isEmpty();
    }

    /** @throws InvalidRequestException if the selection has expired meanwhile */
    public Reread next(boolean withBodies) {
        if (waiting.isEmpty()) {
            List<MessagePosition> next = positionsAfter.apply(passed);
            if (next.isEmpty()) {
                throw SelectionService.expired();
            }
            passed += next.size();
            waiting =
                    next.stream().filter(each -> !excepted.contains(each.id())).toList();
        }
        Reread step = waiting.isEmpty() ? new Reread(List.of(), 0) : search.reread(queue, group, waiting, withBodies);
        waiting = waiting.subList(step.passed(), waiting.size());
        List<FoundMessage> wanted = step.messages().stream()
                .filter(found -> !found.message().isOrRepeats(excepted))
                .toList();
        return new Reread(wanted, wanted.size() + step.skipped());
    }
}
