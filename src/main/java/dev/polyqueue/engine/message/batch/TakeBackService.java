package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.transaction.FailureLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.springframework.stereotype.Service;

/** Takes back the receives that nobody has seen, and keeps trying until that commits. */
@Service
class TakeBackService {

    private static final FailureLog failures = new FailureLog(TakeBackService.class);

    private static final Executor RETRY_PAUSE =
            CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS, Runnable::run);

    private final TakeBackRegistry owed;
    private final MessageWriter writer;

    TakeBackService(TakeBackRegistry owed, MessageWriter writer) {
        this.owed = owed;
        this.writer = writer;
    }

    /** Fails only if too many take-backs are owed, or if the server stops. */
    CompletableFuture<List<Settled>> submit(TakeBack takeBack) {
        if (!owed.add(takeBack)) {
            return CompletableFuture.failedFuture(new OverloadedException());
        }
        CompletableFuture<List<Settled>> done = new CompletableFuture<>();
        runBatch(takeBack, done);
        return done;
    }

    /** Takes back a claim whose outcome is unknown. Observers have not heard of it, so they are not told. */
    void submitUnreported(Queue queue, List<Delivery> claimed) {
        if (!claimed.isEmpty()) {
            List<VisibilityChange> changes =
                    claimed.stream().map(VisibilityChange::takeBack).toList();
            failures.watch(
                    submit(new TakeBack(queue, changes, ReceiptRule.ONCE, _ -> {})),
                    "Cannot take back a receive whose commit has failed");
        }
    }

    /** Submits an empty job, whose batch the take-back joins unless an earlier one has carried it. */
    private void runBatch(TakeBack takeBack, CompletableFuture<List<Settled>> done) {
        long queueId = takeBack.queue.id();
        var _ = writer.submit(new CallbackJob<>(queueId, queueId, _ -> true)).whenComplete((_, failure) -> {
            if (failure == null) {
                done.complete(takeBack.results());
            } else if (writer.isClosed()) {
                done.completeExceptionally(failure);
            } else {
                RETRY_PAUSE.execute(() -> runBatch(takeBack, done));
            }
        });
    }
}
