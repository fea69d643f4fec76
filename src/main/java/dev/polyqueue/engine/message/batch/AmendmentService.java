package dev.polyqueue.engine.message.batch;

import static java.util.stream.Collectors.groupingBy;

import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.attempt.Amendment;
import dev.polyqueue.engine.message.store.Settlement;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.FailureLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/** Amends attempts in jobs of their own, which follow a message into its dead-letter queue. */
@Service
class AmendmentService {

    private static final FailureLog failures = new FailureLog(AmendmentService.class);

    /** The longest that a settlement's response waits for a locked dead-letter queue. The job itself goes on. */
    private static final long MAX_WAIT_MILLIS = 3_000;

    private final MessageWriter writer;
    private final MessageObserver observer;
    private final ClockRegistry clocks;

    AmendmentService(MessageWriter writer, MessageObserver observer, ClockRegistry clocks) {
        this.writer = writer;
        this.observer = observer;
        this.clocks = clocks;
    }

    CompletableFuture<?> recordFailure(List<Receipt> receipts, String error) {
        return amend(receipts.stream().map(receipt -> Amendment.failure(receipt, error)));
    }

    /** Records the committed settlements that have found no message in its dead letter, and returns the results. */
    CompletableFuture<List<Settled>> followDeadLetters(Queue queue, SettleJob job, List<Settled> results) {
        if (!results.contains(Settled.GONE)) {
            return job.future();
        }
        List<Settlement> settlements = job.settlements(clocks.times()).toList();
        CompletableFuture<?> recorded = amend(IntStream.range(0, results.size())
                        .filter(i -> results.get(i).equals(Settled.GONE))
                        .mapToObj(settlements::get)
                        .filter(Settlement::canBeLate)
                        .map(Amendment::ifLate))
                .thenAccept(late -> {
                    if (job.deletes()) {
                        observer.deadLettersDeletedLate(queue, late);
                    }
                });
        failures.watch(recorded, "Cannot record a late delete or extension of a dead letter");
        return recorded.handle((_, _) -> results).completeOnTimeout(results, MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Submits a job for each queue, and completes with the number of amendments that were recorded. */
    private CompletableFuture<Integer> amend(Stream<Amendment> amendments) {
        return amendments.collect(groupingBy(each -> each.address().queueId())).values().stream()
                .map(inQueue -> writer.submit(new AmendJob(inQueue)).thenCompose(this::forward))
                .reduce(CompletableFuture.completedFuture(0), (sum, next) -> sum.thenCombine(next, Integer::sum));
    }

    private CompletableFuture<Integer> forward(List<Amendment.Result> results) {
        int recorded = (int) results.stream().filter(Amendment.Result::recorded).count();
        return amend(results.stream().flatMap(result -> Stream.ofNullable(result.forwarded())))
                .thenApply(inDeadLetters -> recorded + inDeadLetters);
    }
}
