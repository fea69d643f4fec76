package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.database.Batch;
import dev.polyqueue.engine.database.CommitOrder;
import dev.polyqueue.engine.database.Job;
import dev.polyqueue.engine.database.LockTimeout;
import dev.polyqueue.engine.message.ClaimRequest;
import dev.polyqueue.engine.message.ClaimResult;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.Settlement;
import dev.polyqueue.engine.message.fifo.FifoMessages;
import dev.polyqueue.engine.message.standard.StandardMessages;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.time.Clocks.Times;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The transaction in which messages are sent, settled and claimed. */
@Service
class MessageBatchService {

    private final StandardMessages standard;
    private final FifoMessages fifo;
    private final Clocks clocks;
    private final MemoryBudget memory;
    private final LockTimeout lockTimeout;
    private final CommitOrder commitOrder;

    MessageBatchService(
            StandardMessages standard,
            FifoMessages fifo,
            Clocks clocks,
            MemoryBudget memory,
            LockTimeout lockTimeout,
            CommitOrder commitOrder) {
        this.standard = standard;
        this.fifo = fifo;
        this.clocks = clocks;
        this.memory = memory;
        this.lockTimeout = lockTimeout;
        this.commitOrder = commitOrder;
    }

    /**
     * Runs the jobs and sets their results. Sends share their statements, and so do changes of visibility and deletions, in this order. Claims come last,
     * so they find what the others have made visible, and the transaction waits for no lock while it holds theirs.
     */
    @Transactional
    void execute(Batch<MessageJob<?>> batch) {
        lockTimeout.applyTo(batch);
        List<SendJob> sends = batch.jobs(SendJob.class);
        List<SettleJob> settles = batch.jobs(SettleJob.class);
        List<ClaimJob> claims = batch.jobs(ClaimJob.class);
        commitOrder.afterCommit(() -> Stream.of(
                        sends, only(settles, job -> !job.deletes()), only(settles, SettleJob::deletes), claims)
                .flatMap(List::stream)
                .forEach(MessageJob::report));

        writeStandard(only(sends, job -> !job.isFifo()), only(settles, job -> !job.isFifo()));
        writeFifo(only(sends, SendJob::isFifo), only(settles, SettleJob::isFifo));
        batch.jobs(CallbackJob.class).forEach(CallbackJob::run);
        long claimedBytes = 0;
        for (ClaimJob job : claims) {
            claimedBytes += claim(job, claimedBytes);
        }
    }

    private void writeStandard(List<SendJob> sends, List<SettleJob> settles) {
        Times times = clocks.times();
        if (!sends.isEmpty()) {
            distribute(standard.send(queues(sends), messages(sends), times), sends, job -> job.messages.size());
        }
        if (!settles.isEmpty()) {
            distribute(standard.settle(settlements(settles, times)), settles, SettleJob::rows);
        }
    }

    private void writeFifo(List<SendJob> sends, List<SettleJob> settles) {
        List<RoutedMessage> messages = messages(sends);
        fifo.lock(
                messages, settles.stream().flatMap(job -> job.receipts.stream()).toList());
        Times times = clocks.times();
        if (!sends.isEmpty()) {
            distribute(fifo.send(queues(sends), messages, times), sends, job -> job.messages.size());
        }
        if (!settles.isEmpty()) {
            distribute(fifo.settle(settlements(settles, times)), settles, SettleJob::rows);
        }
    }

    /**
     * Returns the size of the claimed messages.
     *
     * @param claimedBytes what earlier claims of the batch have read. Their responses are not rendered yet, and may need much more
     */
    private long claim(ClaimJob job, long claimedBytes) {
        ClaimRequest request = job.request();
        if (request == null
                || !request.consumerGroup().enabled()
                        && !request.consumerGroup().isDeadLetterGroup()) {
            job.setResult(ClaimResult.empty(request == null ? 0 : request.limits().length));
            return 0;
        }
        long now = clocks.now(request.queue().account());
        long maxBytes = Math.max(0, job.hold(memory.reserveForClaims()) - claimedBytes);
        ClaimResult result =
                request.queue().isFifo() ? fifo.claim(request, now, maxBytes) : standard.claim(request, now, maxBytes);
        job.hold(memory.reserve(result.bytes()));
        job.setResult(result);
        return result.bytes();
    }

    private static <J> List<J> only(List<J> jobs, Predicate<J> condition) {
        return jobs.stream().filter(condition).toList();
    }

    /** Each version of each queue once. */
    private static Collection<Queue> queues(List<SendJob> sends) {
        Set<Queue> queues = Collections.newSetFromMap(new IdentityHashMap<>());
        sends.forEach(job -> queues.addAll(job.queues));
        return queues;
    }

    private static List<RoutedMessage> messages(List<SendJob> sends) {
        return sends.stream().flatMap(job -> job.messages.stream()).toList();
    }

    private static List<Settlement> settlements(List<SettleJob> settles, Times times) {
        return settles.stream().flatMap(job -> job.settlements(times)).toList();
    }

    /** Gives each job its part of the results. */
    private static <R, J extends Job<List<R>>> void distribute(List<R> results, List<J> jobs, ToIntFunction<J> size) {
        int from = 0;
        for (J job : jobs) {
            int to = from + size.applyAsInt(job);
            job.setResult(results.subList(from, to));
            from = to;
        }
    }
}
