package dev.polyqueue.testing;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Buckets;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.store.Attempt;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.message.store.ClaimResult;
import dev.polyqueue.engine.message.store.DeliveryStore;
import dev.polyqueue.engine.message.store.JointWrite;
import dev.polyqueue.engine.message.store.MessageStore;
import dev.polyqueue.engine.message.store.VisibilityWindow;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the messages of standard queues in memory, for tests on a single thread. A claim waits until the test runs it,
 * so that a test can decide what happens before, during and after it. All other calls complete at once. Receipts are
 * valid as long as the message exists.
 */
public final class InMemoryMessageStore implements MessageStore, DeliveryStore {

    private static final int MAX_CLAIMS = 100;

    /** A message as one consumer group sees it. */
    private static final class Stored {
        private final Message message;
        private final int consumerGroupId;
        private long visibleAt;
        private long visibleBefore;
        private int receiveCount;

        private Stored(Message message, int consumerGroupId, long visibleAt) {
            this.message = message;
            this.consumerGroupId = consumerGroupId;
            this.visibleAt = visibleAt;
        }

        private boolean isIn(int group, @Nullable Channel channel) {
            return consumerGroupId == group && (channel == null || channel.equals(message.channel()));
        }
    }

    private record Claim(Supplier<@Nullable ClaimRequest> request, CompletableFuture<ClaimResult> result) {}

    /** A claim that has taken its messages, but has not delivered them yet. */
    public final class RunningClaim {
        private final Claim claim;
        private final ClaimRequest request;
        private final List<List<Delivery>> deliveriesByReceiver = new ArrayList<>();

        private RunningClaim(Claim claim, ClaimRequest request) {
            this.claim = claim;
            this.request = request;
            int taken = 0;
            for (int limit : request.limits()) {
                if (taken < maxPerClaim) {
                    deliveriesByReceiver.add(take(Math.min(limit, maxPerClaim - taken)));
                    taken += deliveriesByReceiver
                            .get(deliveriesByReceiver.size() - 1)
                            .size();
                }
            }
        }

        public ClaimRequest request() {
            return request;
        }

        /** Delivers the messages. */
        public void succeed() {
            claim.result.complete(ClaimResult.of(deliveriesByReceiver));
        }

        /** Delivers the messages as if an injected fault had hit them. */
        public void succeedWithFault() {
            deliveriesByReceiver.replaceAll(Delivery::counted);
            succeed();
        }

        /** Rolls back. */
        public void fail() {
            for (List<Delivery> deliveries : deliveriesByReceiver) {
                for (Delivery delivery : deliveries) {
                    Stored stored = find(delivery.receipt());
                    stored.visibleAt = stored.visibleBefore;
                    stored.receiveCount--;
                }
            }
            claim.result.completeExceptionally(
                    new StoreUnavailableException(new IllegalStateException("the claim failed")));
        }

        private List<Delivery> take(int limit) {
            List<Delivery> deliveries = new ArrayList<>();
            for (Stored stored : messages) {
                if (deliveries.size() < limit
                        && stored.visibleAt <= clock.now()
                        && stored.isIn(request.consumerGroup().id(), request.channel())) {
                    deliveries.add(receive(stored));
                }
            }
            return deliveries;
        }

        private Delivery receive(Stored stored) {
            stored.visibleBefore = stored.visibleAt;
            stored.visibleAt = clock.now() + request.visibilityTimeoutMillis();
            stored.receiveCount++;
            Message message = stored.message;
            Receipt receipt = new Receipt(
                    request.queue().id(),
                    stored.consumerGroupId,
                    bucket(message.channel()),
                    stored.visibleAt,
                    message.id(),
                    stored.receiveCount,
                    clock.now(),
                    message.sentAt(),
                    null);
            return new Delivery(message, receipt, clock.now());
        }
    }

    private final Clock clock;
    private final List<Stored> messages = new ArrayList<>();
    private final Deque<Claim> waitingClaims = new ArrayDeque<>();
    private final List<Long> spareTimes = new ArrayList<>();
    private CompletableFuture<Void> confirmed = CompletableFuture.completedFuture(null);
    private int maxPerClaim = Integer.MAX_VALUE;
    private long lastId;
    private boolean stopped;

    public InMemoryMessageStore(Clock clock) {
        this.clock = clock;
    }

    /** Limits the number of messages that a claim takes, as if they were large. */
    public void limitClaims(int messagesPerClaim) {
        maxPerClaim = messagesPerClaim;
    }

    /** Refuses all further claims, as at shutdown. */
    public void stop() {
        stopped = true;
        while (!waitingClaims.isEmpty()) {
            refuse(waitingClaims.remove());
        }
    }

    @Override
    public CompletableFuture<ClaimResult> claim(
            Queue queue,
            ConsumerGroup group,
            Supplier<@Nullable ClaimRequest> request,
            Consumer<ClaimResult> onCommit) {
        Claim claim = new Claim(request, new CompletableFuture<>());
        if (stopped) {
            refuse(claim);
        } else {
            waitingClaims.add(claim);
        }
        return claim.result;
    }

    private static void refuse(Claim claim) {
        claim.result.completeExceptionally(
                new StoreUnavailableException(new IllegalStateException("the server is stopping")));
    }

    /** How many claims wait for the test to run them. */
    public int waitingClaims() {
        return waitingClaims.size();
    }

    /** Lets the first waiting claim take messages. The test decides when and how it ends. */
    public RunningClaim beginClaim() {
        Claim claim = waitingClaims.remove();
        ClaimRequest request = claim.request.get();
        if (request == null) {
            throw new AssertionError("no receiver waits for this claim any more");
        }
        return new RunningClaim(claim, request);
    }

    /** Runs claims until none is waiting; returns how many have looked for messages. */
    public int runClaims() {
        int ran = 0;
        while (!waitingClaims.isEmpty()) {
            Claim claim = waitingClaims.remove();
            ClaimRequest request = claim.request.get();
            if (request == null) {
                claim.result.complete(ClaimResult.empty(null));
            } else {
                new RunningClaim(claim, request).succeed();
                if (++ran > MAX_CLAIMS) {
                    throw new AssertionError("one claim follows another without end");
                }
            }
        }
        return ran;
    }

    @Override
    public CompletableFuture<List<SentMessage>> send(
            List<Queue> queues,
            List<RoutedMessage> routed,
            @Nullable JointWrite<?> joint,
            Consumer<List<SentMessage>> onCommit) {
        if (joint != null) {
            throw new UnsupportedOperationException("a joint write needs a database");
        }
        List<SentMessage> sent = routed.stream()
                .map(each -> store(each.message(), each.recipients()))
                .toList();
        return CompletableFuture.completedFuture(sent);
    }

    private SentMessage store(NewMessage sent, List<ConsumerGroup> groups) {
        long now = clock.now();
        Message message = new Message(
                ++lastId,
                sent.body(),
                sent.attributes(),
                now,
                sent.priority(),
                sent.channel(),
                null,
                0,
                null,
                Attempts.NONE);
        long visibleAt = now + sent.delayMillis();
        groups.forEach(group -> messages.add(new Stored(message, group.id(), visibleAt)));
        return new SentMessage(message.id(), 0, false, groups.isEmpty(), message.sentAt(), visibleAt);
    }

    @Override
    public CompletableFuture<List<Settled>> delete(
            Queue queue, List<Receipt> receipts, ReceiptRule rule, Consumer<List<Settled>> onCommit) {
        return settle(receipts, receipt -> messages.remove(find(receipt)) ? Settled.DONE : Settled.GONE);
    }

    @Override
    public CompletableFuture<List<Settled>> changeVisibility(
            Queue queue, List<VisibilityChange> changes, ReceiptRule rule, Consumer<List<Settled>> onCommit) {
        return settle(changes, change -> {
            Stored stored = find(change.receipt());
            if (stored == null) {
                return Settled.GONE;
            }
            stored.visibleAt = clock.now() + change.timeoutMillis();
            stored.receiveCount -= change.takesBackReceive() ? 1 : 0;
            return Settled.moved(change.receipt().hiddenUntil(stored.visibleAt));
        });
    }

    private static <T> CompletableFuture<List<Settled>> settle(List<T> items, Function<T, Settled> change) {
        return CompletableFuture.completedFuture(items.stream().map(change).toList());
    }

    @Override
    public CompletableFuture<List<Long>> nextVisible(List<VisibilityWindow> windows) {
        return CompletableFuture.completedFuture(windows.stream()
                .map(window -> messages.stream()
                        .filter(stored -> stored.isIn(window.consumerGroupId(), window.channel()))
                        .map(stored -> stored.visibleAt)
                        .filter(visibleAt -> visibleAt > window.after() && visibleAt <= window.until())
                        .min(Long::compare)
                        .orElse(Long.MAX_VALUE))
                .toList());
    }

    @Override
    public CompletableFuture<?> confirm(Queue queue, List<Delivery> deliveries, long spareMillis) {
        spareTimes.add(spareMillis);
        return confirmed;
    }

    /** Makes all receives wait for their confirmation, until the test completes the result. */
    public CompletableFuture<Void> holdConfirmations() {
        confirmed = new CompletableFuture<>();
        return confirmed;
    }

    /** The milliseconds that each confirmation was allowed to take. */
    public List<Long> spareTimes() {
        return spareTimes;
    }

    @Override
    public CompletableFuture<Attempt> repeatAttempt(
            Queue queue, ConsumerGroup group, String attemptId, long timeoutMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Boolean> rememberAttempt(
            Queue queue, ConsumerGroup group, String attemptId, List<Receipt> receipts) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<?> recordFailure(Queue queue, List<Receipt> receipts, String error) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<?> awaitWrites(Queue queue) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public List<MessageCounts> count(Queue queue, List<ConsumerGroup> groups, @Nullable Channel channel) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<MessageCounts> countQueues(List<Queue> queues) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long countInFlight(Queue queue, ConsumerGroup group) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long newestId(Queue queue, List<Channel> channels) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Boolean> purgeSome(
            Queue queue, List<ConsumerGroup> groups, List<Channel> channels, long newestId) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Integer> moveDueDeadLetters(Queue queue) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<?> probe() {
        throw new UnsupportedOperationException();
    }

    private @Nullable Stored find(Receipt receipt) {
        return messages.stream()
                .filter(stored ->
                        stored.message.id() == receipt.id() && stored.consumerGroupId == receipt.consumerGroupId())
                .findFirst()
                .orElse(null);
    }

    private static int bucket(@Nullable Channel channel) {
        return channel == null ? Buckets.DEFAULT : channel.bucket();
    }
}
