package dev.polyqueue.engine.queue;

import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Pauses and resumes queues. Claims read the pause in the database, so it holds on all servers from its commit. */
@Service
public class PauseService {

    private final QueueService queues;
    private final PauseRepository repository;
    private final ClockRegistry clocks;

    PauseService(QueueService queues, PauseRepository repository, ClockRegistry clocks) {
        this.queues = queues;
        this.repository = repository;
        this.clocks = clocks;
    }

    /**
     * Replaces the pause of a queue or a group, and keeps the queue's other pauses. {@link Pause#NONE} resumes it.
     *
     * @throws QueueNotFoundException if the queue was deleted meanwhile
     */
    public Queue set(QueueKey key, Pause pause) {
        return queues.changePauses(key, queue -> {
                    Stream<Pause> others = queue.pauses().stream().filter(old -> !replaces(pause, old, queue));
                    return Stream.concat(others, Stream.of(pause)).toList();
                })
                .orElseThrow(QueueNotFoundException::new);
    }

    /** Whether setting a pause ends another one. */
    public static boolean replaces(Pause pause, Pause old, Queue queue) {
        return Objects.equals(pause.consumerGroup(), old.consumerGroup())
                || (queue.isWhollyPausedBy(pause) && queue.isWhollyPausedBy(old));
    }

    /**
     * The queues that are paused now, or have a group that is.
     *
     * @param account null for all accounts
     */
    @Transactional(readOnly = true)
    public List<Queue> paused(@Nullable String account) {
        return repository.withPauses(account).stream()
                .flatMap(key -> queues.findCurrent(key).stream())
                .filter(queue -> !queue.pausesAt(clocks.now(queue.account())).isEmpty())
                .map(Queue::outline)
                .toList();
    }

    /**
     * Lets an account's timed pauses keep their remaining time after its clock was set back.
     *
     * @param now the clock's new time, in epoch milliseconds
     * @param leadMillis how far the clock was set back
     */
    @Transactional
    public void moveBack(String account, long now, long leadMillis) {
        for (QueueKey key : repository.withPauses(account)) {
            queues.changePauses(
                    key,
                    queue -> queue.pausesAt(now + leadMillis).stream()
                            .map(pause -> pause.isTimed()
                                    ? new Pause(pause.consumerGroup(), pause.until() - leadMillis)
                                    : pause)
                            .toList());
        }
    }
}
