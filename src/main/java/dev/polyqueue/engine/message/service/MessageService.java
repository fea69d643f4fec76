package dev.polyqueue.engine.message.service;

import dev.polyqueue.engine.AttemptNotRepeatableException;
import dev.polyqueue.engine.ChannelBusyException;
import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.message.AttributeFilter;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.Release;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.TimeoutGuard;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.deadletter.DeadLetterRoute;
import dev.polyqueue.engine.message.deadletter.DeadLetterTarget;
import dev.polyqueue.engine.message.deadletter.DeadLettersMovedEvent;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.message.store.Attempt;
import dev.polyqueue.engine.message.store.DeliveryStore;
import dev.polyqueue.engine.message.store.JointWrite;
import dev.polyqueue.engine.message.store.MessageStore;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.CachedCopies;
import dev.polyqueue.engine.transaction.FailureLog;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.stereotype.Service;

/**
 * Sends, receives, deletes and counts messages. Counts and purges block for the database. Other calls return
 * immediately, and results are in the order of the request. Futures complete on a thread of the store, so dependent
 * actions must be short. They fail with an {@link EngineException}.
 */
@Service
public class MessageService implements ApplicationListener<PayloadApplicationEvent<DeadLettersMovedEvent>> {

    private static final FailureLog failures = new FailureLog(MessageService.class);

    private static final int MAX_TRIES = 10;

    /** The third claim is the first for which a {@link TimeoutGuard} adds the lost time. */
    private static final int MAX_LATE_CLAIMS = 3;

    private static final CompletableFuture<?> READY = CompletableFuture.completedFuture(null);

    private final MessageStore store;
    private final DeliveryStore deliveryStore;
    private final ReceiverRegistry receivers;
    private final Recipients recipients;
    private final QueueCache queues;
    private final ClockRegistry clocks;
    private final MessageObserver observer;
    private final Executor retries;

    /**
     * @param languages the filter language of each API that has one
     * @param retries runs repeated calls, which may block to read their queue and so must not run on a thread of the
     *     store
     */
    public MessageService(
            MessageStore store,
            DeliveryStore deliveryStore,
            ReceiverRegistry receivers,
            List<AttributeFilter.Language> languages,
            QueueCache queues,
            ClockRegistry clocks,
            MessageObserver observer,
            @Qualifier("applicationTaskExecutor") Executor retries) {
        this.store = store;
        this.deliveryStore = deliveryStore;
        this.receivers = receivers;
        this.recipients = new Recipients(languages);
        this.queues = queues;
        this.clocks = clocks;
        this.observer = observer;
        this.retries = retries;
    }

    /**
     * Runs a call that looks up a queue and sends to it. Repeats the call if another server has changed the queue in
     * between.
     */
    public <T> CompletableFuture<T> onCurrentQueue(Supplier<CompletableFuture<T>> call) {
        return onCurrentQueue(call, MAX_TRIES);
    }

    private <T> CompletableFuture<T> onCurrentQueue(Supplier<CompletableFuture<T>> call, int triesLeft) {
        return call.get()
                .exceptionallyCompose(failure ->
                        EngineException.causeOf(failure) instanceof QueueChangedException && triesLeft > 1
                                ? READY.thenComposeAsync(_ -> onCurrentQueue(call, triesLeft - 1), retries)
                                : CompletableFuture.failedFuture(failure));
    }

    /**
     * Stores messages in the given order, all or none. They are durable when the future completes. If the given queue
     * is outdated, the call fails and can be repeated, see {@link #onCurrentQueue}. The transaction is
     * {@code MessageBatchService.execute}, which concurrent calls share.
     */
    public CompletableFuture<List<SentMessage>> send(Queue queue, List<NewMessage> messages) {
        return send(List.of(new SendRequest(queue, messages)));
    }

    /**
     * Sends to several queues; either all messages are stored or none. The results are in the order of
     * the requests and, within each, of its messages.
     */
    public CompletableFuture<List<SentMessage>> send(List<SendRequest> requests) {
        return send(requests, null);
    }

    /**
     * Sends to several queues, and commits a change of the caller with the messages. If that change is refused, nothing
     * is stored and the result is empty.
     */
    public CompletableFuture<List<SentMessage>> send(List<SendRequest> requests, @Nullable JointWrite<?> joint) {
        List<Queue> targets = requests.stream().map(SendRequest::queue).toList();
        List<RoutedMessage> routed = new ArrayList<>();
        for (SendRequest request : requests) {
            for (NewMessage message : request.messages()) {
                routed.add(recipients.route(request, message));
            }
        }
        return store.send(targets, routed, joint, sent -> reportSent(requests, routed, sent))
                .whenComplete((sent, failure) -> {
                    if (sent != null) {
                        wakeReceivers(routed, sent);
                    } else if (EngineException.causeOf(failure) instanceof QueueChangedException) {
                        targets.forEach(queues::invalidate);
                    }
                });
    }

    private void reportSent(List<SendRequest> requests, List<RoutedMessage> routed, List<SentMessage> sent) {
        int from = 0;
        for (SendRequest request : requests) {
            int to = from + request.messages().size();
            observer.sent(request.queue(), routed.subList(from, to), sent.subList(from, to));
            from = to;
        }
    }

    private void wakeReceivers(List<RoutedMessage> routed, List<SentMessage> sent) {
        for (int i = 0; i < sent.size(); i++) {
            RoutedMessage message = routed.get(i);
            if (!sent.get(i).duplicate()) {
                for (ConsumerGroup consumerGroup : message.recipients()) {
                    receivers.wakeAt(
                            message.queue(),
                            consumerGroup,
                            message.message().bucket(),
                            sent.get(i).visibleAt());
                }
            }
        }
    }

    /**
     * Receives messages; the list is empty if none arrived in time. Cancelling the future withdraws the request, unless
     * it has an attempt ID. Fails with {@link ChannelBusyException} if it names a FIFO channel that is busy when it
     * arrives.
     */
    public CompletableFuture<List<Delivery>> receive(Receive receive) {
        observer.polled(receive);
        return receive.isRemembered()
                ? repeatOrClaim(receive, new TimeoutGuard(), MAX_LATE_CLAIMS)
                : receivers.claimOrWait(receive);
    }

    /**
     * A late repetition is not taken back, because the first response may have arrived. It is repeated, which hides the
     * messages again or finds that their timeout has ended. Throttling makes the client go on with the same ID.
     */
    private CompletableFuture<List<Delivery>> repeatOrClaim(Receive receive, TimeoutGuard guard, int triesLeft) {
        String attemptId = Objects.requireNonNull(receive.attemptId());
        long wanted = receive.visibilityTimeoutMillis();
        LongSupplier stopwatch = startStopwatch(receive.queue());
        return store.repeatAttempt(receive.queue(), receive.consumerGroup(), attemptId, guard.timeoutMillis(wanted))
                .thenCompose(attempt -> switch (attempt) {
                    case Attempt.Repeated(List<Delivery> deliveries) -> {
                        long lost = stopwatch.getAsLong();
                        if (!guard.isLate(wanted, lost)) {
                            yield CompletableFuture.completedFuture(deliveries);
                        }
                        guard.recordLoss(lost);
                        yield triesLeft == 1 || receive.caller().hasGivenUp()
                                ? CompletableFuture.failedFuture(new OverloadedException())
                                : repeatOrClaim(receive, guard, triesLeft - 1);
                    }
                    case Attempt.NotRepeatable() -> CompletableFuture.failedFuture(new AttemptNotRepeatableException());
                    case Attempt.Fresh() -> claimAndRemember(receive, new TimeoutGuard(), MAX_LATE_CLAIMS);
                });
    }

    /** Measures the milliseconds that a visibility timeout loses from now on. A frozen or moved clock takes none. */
    private LongSupplier startStopwatch(Queue queue) {
        long startedAt = clocks.now(queue.account());
        long realStart = clocks.service().now();
        return () -> Math.min(clocks.service().now() - realStart, clocks.now(queue.account()) - startedAt);
    }

    private CompletableFuture<List<Delivery>> claimAndRemember(Receive receive, TimeoutGuard guard, int claimsLeft) {
        Receive next = claimsLeft == MAX_LATE_CLAIMS
                ? receive
                : receive.again(guard.timeoutMillis(receive.visibilityTimeoutMillis()));
        return receivers
                .claimOrWait(next)
                .thenCompose(claimed -> claimed.isEmpty()
                        ? CompletableFuture.completedFuture(claimed)
                        : remember(receive, claimed, guard, claimsLeft));
    }

    /** Remembering is a second commit before the response, which can be late just as the claim's can. */
    private CompletableFuture<List<Delivery>> remember(
            Receive receive, List<Delivery> claimed, TimeoutGuard guard, int claimsLeft) {
        Queue queue = receive.queue();
        String attemptId = Objects.requireNonNull(receive.attemptId());
        List<Delivery> deliveries =
                claimed.stream().map(each -> each.inAttempt(attemptId)).toList();
        Runnable takeBack = () -> release(queue, deliveries, ReceiptRule.IN_FLIGHT, true);
        List<Receipt> receipts = deliveries.stream().map(Delivery::receipt).toList();
        LongSupplier stopwatch = startStopwatch(queue);
        return store.rememberAttempt(queue, receive.consumerGroup(), attemptId, receipts)
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        takeBack.run();
                    }
                })
                .thenCompose(_ -> {
                    boolean gaveUp = receive.caller().hasGivenUp();
                    long lost = stopwatch.getAsLong();
                    if (!gaveUp && !guard.isLate(receive.visibilityTimeoutMillis(), lost)) {
                        long spare = guard.spareMillis(receive.visibilityTimeoutMillis(), lost);
                        CompletableFuture<?> confirmed = store.confirm(queue, deliveries, spare);
                        boolean waits = !confirmed.isDone();
                        return confirmed.thenApply(_ -> {
                            if (waits && receive.caller().hasGivenUp()) {
                                takeBack.run();
                                return List.<Delivery>of();
                            }
                            return deliveries;
                        });
                    }
                    takeBack.run(); // now, so that it precedes the next claim
                    guard.recordLoss(lost);
                    return gaveUp || claimsLeft == 1
                            ? CompletableFuture.completedFuture(List.of())
                            : claimAndRemember(receive, guard, claimsLeft - 1);
                });
    }

    /** Deletes deliveries. A deletion is durable when the future completes. */
    public CompletableFuture<List<Settled>> delete(Queue queue, List<Receipt> receipts, ReceiptRule rule) {
        long startedAt = clocks.now(queue.account());
        return settle(
                        queue,
                        receipts,
                        receipt -> receipt,
                        rule,
                        current -> deliveryStore.delete(
                                queue, current, rule, settled -> observer.deleted(queue, current, settled)))
                .whenComplete((_, _) -> {
                    // In a FIFO queue, the next message of each message group may be free.
                    if (queue.hasFifoChannels()) {
                        receipts.forEach(receipt -> wakeAt(queue, receipt, startedAt));
                    } else if (queue.isFifo()) {
                        receivers.wake(queue, queue.primary(), startedAt);
                    }
                });
    }

    private void wakeAt(Queue queue, Receipt receipt, long visibleAt) {
        queue.consumerGroup(receipt.consumerGroupId())
                .ifPresent(group -> receivers.wakeAt(queue, group, receipt.bucket(), visibleAt));
    }

    /** Hides deliveries for a new visibility timeout, counted from now. */
    public CompletableFuture<List<Settled>> changeVisibility(
            Queue queue, List<VisibilityChange> changes, ReceiptRule rule) {
        long startedAt = clocks.now(queue.account());
        return settle(
                        queue,
                        changes,
                        VisibilityChange::receipt,
                        rule,
                        current -> deliveryStore.changeVisibility(
                                queue, current, rule, settled -> observer.visibilityChanged(queue, current, settled)))
                .whenComplete((_, _) -> {
                    long now = clocks.now(queue.account());
                    for (VisibilityChange change : changes) {
                        Receipt receipt = change.receipt();
                        long visibleAt = change.timeoutMillis() == 0
                                ? change.releasedTo(queue, startedAt)
                                : now + change.timeoutMillis();
                        wakeAt(queue, receipt, visibleAt);
                    }
                });
    }

    /** Adds a function's error to the attempts of these receives, even if the messages are dead letters by now. */
    public CompletableFuture<?> recordFailure(Queue queue, List<Receipt> receipts, String error) {
        return store.recordFailure(queue, receipts, error);
    }

    /**
     * Makes the messages of an undelivered response visible again, so that another receiver gets them at once (SQS
     * contract section 5.3). A failure is only logged, because they also return when their visibility timeout ends.
     *
     * @see Release#of
     */
    public void release(Queue queue, List<Delivery> deliveries, ReceiptRule rule, boolean unsent) {
        Release release = Release.of(deliveries, rule, unsent);
        failures.watch(
                changeVisibility(queue, release.changes(), release.rule()),
                "Cannot make undelivered messages visible again");
    }

    private <T> CompletableFuture<List<Settled>> settle(
            Queue queue,
            List<T> items,
            Function<T, Receipt> receipt,
            ReceiptRule rule,
            Function<List<T>, CompletableFuture<List<Settled>>> call) {
        // Under this rule, a receipt outlives its visibility timeout, but not the message's move to the dead letters.
        CompletableFuture<?> ready =
                rule == ReceiptRule.LATEST && items.stream().map(receipt).anyMatch(each -> mayBeExhausted(queue, each))
                        ? moveDueDeadLetters(queue)
                        : READY;
        return ready.thenCompose(_ -> settleCurrent(queue, items, receipt, call));
    }

    /**
     * Settles the items whose receipts can still be valid. The others are {@link Settled#GONE}: their message has
     * expired, or a purge has given their consumer group a new ID.
     */
    private <T> CompletableFuture<List<Settled>> settleCurrent(
            Queue queue,
            List<T> items,
            Function<T, Receipt> receipt,
            Function<List<T>, CompletableFuture<List<Settled>>> call) {
        long sentAfter = queue.expiredUntil(clocks.now(queue.account()));
        List<T> current = new ArrayList<>(items);
        current.removeIf(item -> !isCurrent(queue, receipt.apply(item), sentAfter));
        CompletableFuture<List<Settled>> done =
                current.isEmpty() ? CompletableFuture.completedFuture(List.of()) : call.apply(current);
        if (current.size() == items.size()) {
            return done;
        }
        return done.thenApply(settled -> {
            Iterator<Settled> results = settled.iterator();
            return items.stream()
                    .map(item -> isCurrent(queue, receipt.apply(item), sentAfter) ? results.next() : Settled.GONE)
                    .toList();
        });
    }

    /**
     * Must precede the use of a client's receipt, which may stem from a newer version of the queue than this server
     * has cached. If the given copy would refuse or ignore the receipt, blocks to {@linkplain CachedCopies#confirm
     * confirm} it.
     */
    public void confirmQueueFor(Queue queue, Receipt receipt) {
        if (!isCurrent(queue, receipt, queue.expiredUntil(clocks.now(queue.account())))) {
            CachedCopies.confirm();
        }
    }

    private static boolean isCurrent(Queue queue, Receipt receipt, long sentAfter) {
        if (receipt.sentAt() <= sentAfter) {
            return false;
        }
        for (ConsumerGroup consumerGroup : queue.allConsumerGroups()) {
            if (consumerGroup.id() == receipt.consumerGroupId()) {
                return true;
            }
        }
        return false;
    }

    private boolean mayBeExhausted(Queue queue, Receipt receipt) {
        return receipt.visibleAt() <= clocks.now(queue.account()) && receipt.isLastReceive(queue);
    }

    /** Completes when all sends, deletions and visibility changes requested for a queue so far have ended. */
    public CompletableFuture<?> awaitWrites(Queue queue) {
        return store.awaitWrites(queue);
    }

    public MessageCounts counts(Queue queue, ConsumerGroup consumerGroup) {
        return counts(queue, consumerGroup, null);
    }

    /** Counts the messages of a channel, or of the whole consumer group if the channel is null. */
    public MessageCounts counts(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel) {
        return countEach(queue, List.of(consumerGroup), channel).getFirst();
    }

    /** Like {@link #counts} for several consumer groups, but checks only once for due dead letters. */
    public List<MessageCounts> countEach(Queue queue, List<ConsumerGroup> consumerGroups, @Nullable Channel channel) {
        return deliveryStore.count(queue, consumerGroups, channel);
    }

    /** Like {@link #counts} for the primary consumer groups of a listing's queues, in a few transactions for all. */
    public List<MessageCounts> countQueues(List<Queue> listed) {
        return deliveryStore.countQueues(listed);
    }

    /** Counts the messages in flight. Unlike {@link #counts}, the result is never cached, even for a large queue. */
    public long countInFlight(Queue queue, ConsumerGroup consumerGroup) {
        return deliveryStore.countInFlight(queue, consumerGroup);
    }

    /**
     * Deletes the messages that the given channels have now from the given consumer groups, in steps. If it fails, the
     * earlier steps stay committed and no further step begins.
     */
    public void purge(Queue queue, List<ConsumerGroup> consumerGroups, List<Channel> channels) {
        long newestId = store.newestId(queue, channels); // before anything that can wait for a lock
        Futures.await(moveDueDeadLetters(queue)); // they no longer belong to their consumer groups
        Deadline deadline = Deadline.after(Futures.MAX_WAIT);
        while (Futures.await(store.purgeSome(queue, consumerGroups, channels, newestId))) {
            if (deadline.hasPassed()) {
                throw StoreUnavailableException.timedOut();
            }
        }
    }

    /**
     * Moves the dead letters that are due to leave a queue or to arrive in it, and completes with their number. A timer
     * would do that a moment later. Receives and reads need no such call.
     *
     * @see dev.polyqueue.engine.queue.DeadLetterPolicy#movesOnTimeout
     */
    public CompletableFuture<Integer> moveDueDeadLetters(Queue queue) {
        return store.moveDueDeadLetters(queue);
    }

    /**
     * Reports moved dead letters and wakes their receivers, as after a send. An {@code @EventListener} would fail if
     * the writer committed a move during shutdown.
     */
    @Override
    public void onApplicationEvent(PayloadApplicationEvent<DeadLettersMovedEvent> published) {
        DeadLettersMovedEvent event = published.getPayload();
        DeadLetterRoute route = event.route();
        DeadLetterTarget target = route.target();
        observer.deadLettered(
                route.source(),
                route.consumerGroup(),
                target.queue(),
                target.consumerGroup(),
                event.ids(),
                event.newIds());
        receivers.wake(target.queue(), target.consumerGroup(), event.movedAt());
        if (route.source().isFifo()) { // the messages behind them are no longer blocked
            receivers.wake(route.source(), route.consumerGroup(), event.movedAt());
        }
    }
}
