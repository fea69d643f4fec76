package dev.polyqueue.admin.testtools.fault;

import dev.polyqueue.admin.testtools.fault.Fault.Effect;
import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.EngineException.StoreUnavailable;
import dev.polyqueue.engine.message.Attempt;
import dev.polyqueue.engine.message.Browse;
import dev.polyqueue.engine.message.Browse.Browsed;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Claim;
import dev.polyqueue.engine.message.ClaimRequest;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.JointWrite;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.MessageStore;
import dev.polyqueue.engine.message.Peeked;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.VisibilityWindow;
import dev.polyqueue.engine.message.WriteListener;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Delivers messages of standard queues twice or in another order if a test wants it, as the real services may do at any time. Leaves
 * everything else to the store behind it.
 */
final class FaultyMessageStore implements MessageStore {

    /** For calls whose result is not what the client gets. */
    static final WriteListener<List<Settled>> UNREPORTED = settled -> {};

    private final MessageStore store;
    private final Faults faults;
    private final Duplicates duplicates;
    private final LateMessages late;
    private final Clocks clocks;
    private final Supplier<Receivers> receivers;

    /** @param receivers called when there are some, because they need this store */
    FaultyMessageStore(
            MessageStore store, Faults faults, Duplicates duplicates, Clocks clocks, Supplier<Receivers> receivers) {
        this.store = store;
        this.faults = faults;
        this.duplicates = duplicates;
        this.late = new LateMessages(store, faults, this::wake);
        this.clocks = clocks;
        this.receivers = receivers;
    }

    @Override
    public void claim(Claim claim) {
        if (claim.queue().isFifo() || duplicates.isEmpty() && late.isEmpty() && !faults.mayHitMessages()) {
            store.claim(claim);
            return;
        }
        ClaimRequest request = claim.request();
        if (request != null) {
            claim(claim, request).whenComplete((shares, failure) -> {
                if (shares != null) {
                    claim.committed(shares);
                    claim.claimed(shares);
                } else {
                    claim.failed(
                            EngineException.causeOf(failure) instanceof EngineException known
                                    ? known
                                    : new StoreUnavailable(failure));
                }
            });
        }
    }

    private CompletableFuture<List<List<Delivery>>> claim(Claim claim, ClaimRequest request) {
        List<Delivery> again = duplicates.take(request);
        return again.isEmpty()
                ? late.claim(claim, request).thenApply(shares -> repeat(shares, request))
                : CompletableFuture.completedFuture(List.of(again));
    }

    /** Keeps copies of messages that will be delivered again. Must be called before anyone can delete them. */
    private List<List<Delivery>> repeat(List<List<Delivery>> shares, ClaimRequest request) {
        for (List<Delivery> share : shares) {
            Fault fault = share.isEmpty() ? null : faults.hit(Effect.DUPLICATE, request.queue());
            if (fault != null) {
                duplicates.add(fault, request.queue().account(), share);
                faults.delivered(fault, share);
                wake(request.consumerGroup().id(), fault.delay());
            }
        }
        return shares;
    }

    /** Lets receivers that are waiting get what was held back. */
    private void wake(int consumerGroupId, Duration delay) {
        CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS)
                .execute(() -> receivers.get().wake(consumerGroupId, Long.MAX_VALUE));
    }

    /** A duplicate can be deleted even if its message is gone. */
    @Override
    public CompletableFuture<List<Settled>> delete(
            Queue queue, List<Receipt> receipts, ReceiptRule rule, WriteListener<List<Settled>> listener) {
        if (!duplicates.isEmpty()) {
            receipts.forEach(duplicates::settle);
        }
        List<Receipt> first = duplicates.isEmpty()
                ? List.of()
                : receipts.stream()
                        .map(duplicates::first)
                        .filter(Objects::nonNull)
                        .toList();
        if (first.isEmpty()) {
            return store.delete(queue, receipts, rule, listener);
        }
        return store.delete(queue, receipts, rule, UNREPORTED)
                .thenCombine(store.delete(queue, first, ReceiptRule.ANY, UNREPORTED), (settled, others) -> {
                    List<Settled> all = IntStream.range(0, receipts.size())
                            .mapToObj(i -> duplicates.delete(receipts.get(i)) ? Settled.DONE : settled.get(i))
                            .toList();
                    listener.committed(all);
                    return all;
                });
    }

    @Override
    public CompletableFuture<MessageCounts> count(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel) {
        return store.count(queue, consumerGroup, channel)
                .thenApply(counts ->
                        duplicates.isEmpty() ? counts : duplicates.addTo(counts, consumerGroup.id(), channel));
    }

    @Override
    public CompletableFuture<List<SentMessage>> send(
            List<Queue> queues,
            List<RoutedMessage> messages,
            @Nullable JointWrite<?> joint,
            WriteListener<List<SentMessage>> listener) {
        return store.send(queues, messages, joint, listener);
    }

    @Override
    public CompletableFuture<Attempt> repeat(
            Queue queue, ConsumerGroup consumerGroup, String attemptId, long timeoutMillis) {
        return store.repeat(queue, consumerGroup, attemptId, timeoutMillis);
    }

    @Override
    public CompletableFuture<Boolean> remember(
            Queue queue, ConsumerGroup consumerGroup, String attemptId, List<Receipt> receipts) {
        return store.remember(queue, consumerGroup, attemptId, receipts);
    }

    @Override
    public CompletableFuture<List<Settled>> changeVisibility(
            Queue queue, List<VisibilityChange> changes, ReceiptRule rule, WriteListener<List<Settled>> listener) {
        if (duplicates.isEmpty()) {
            return store.changeVisibility(queue, changes, rule, listener);
        }
        changes.stream()
                .filter(change -> change.timeoutMillis() == 0)
                .forEach(change -> duplicates.settle(change.receipt()));
        List<Optional<Settled>> again = changes.stream()
                .map(change -> Optional.ofNullable(duplicates.hide(change)))
                .toList();
        List<VisibilityChange> others = IntStream.range(0, changes.size())
                .filter(i -> again.get(i).isEmpty())
                .mapToObj(changes::get)
                .toList();
        CompletableFuture<List<Settled>> changed = others.isEmpty()
                ? CompletableFuture.completedFuture(List.of())
                : store.changeVisibility(queue, others, rule, UNREPORTED);
        return changed.thenApply(settled -> {
            Iterator<Settled> next = settled.iterator();
            List<Settled> all =
                    again.stream().map(own -> own.orElseGet(next::next)).toList();
            listener.committed(all);
            return all;
        });
    }

    @Override
    public CompletableFuture<?> awaitWrites(Queue queue) {
        return store.awaitWrites(queue);
    }

    @Override
    public CompletableFuture<List<Peeked>> peek(Queue queue, ConsumerGroup consumerGroup, int limit) {
        return store.peek(queue, consumerGroup, limit);
    }

    @Override
    public CompletableFuture<List<Browsed>> browse(Queue queue, ConsumerGroup consumerGroup, Browse browse) {
        return store.browse(queue, consumerGroup, browse);
    }

    /** A reset waits for this, so it is all that consumers have received and may still delete, and nothing that is held back. */
    @Override
    public CompletableFuture<Long> countInFlight(Queue queue, ConsumerGroup consumerGroup) {
        return store.countInFlight(queue, consumerGroup).thenApply(stored -> {
            long heldBack = late.count(consumerGroup.id(), clocks.now(queue.account()));
            return Math.max(0, stored + duplicates.countInFlight(consumerGroup.id()) - heldBack);
        });
    }

    @Override
    public CompletableFuture<Long> size(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel) {
        return store.size(queue, consumerGroup, channel);
    }

    @Override
    public CompletableFuture<List<String>> channels(Queue queue, ConsumerGroup consumerGroup) {
        return store.channels(queue, consumerGroup);
    }

    @Override
    public CompletableFuture<Boolean> purge(Queue queue, List<ConsumerGroup> consumerGroups, List<Channel> channels) {
        return store.purge(queue, consumerGroups, channels);
    }

    @Override
    public CompletableFuture<Integer> deadLetter(
            Queue queue, ConsumerGroup consumerGroup, ConsumerGroup deadLetterGroup, int maxReceiveCount) {
        return store.deadLetter(queue, consumerGroup, deadLetterGroup, maxReceiveCount);
    }

    @Override
    public CompletableFuture<Integer> moveDueDeadLetters(Queue queue) {
        return store.moveDueDeadLetters(queue);
    }

    @Override
    public CompletableFuture<List<Long>> nextVisible(List<VisibilityWindow> windows) {
        return store.nextVisible(windows);
    }
}
