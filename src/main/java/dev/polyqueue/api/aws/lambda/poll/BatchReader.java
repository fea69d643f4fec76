package dev.polyqueue.api.aws.lambda.poll;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.polyqueue.api.aws.filter.FilterDeadline;
import dev.polyqueue.api.aws.lambda.filter.MessageFilter;
import dev.polyqueue.api.aws.sqs.message.ReceivedMessage;
import dev.polyqueue.api.aws.sqs.message.SqsReceiptCodec;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.engine.message.Caller;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Queue;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Receives the messages of a mapping, one long poll at a time, and applies its filters. Not thread-safe. */
final class BatchReader {

    private static final long WAIT_MILLIS = 20_000;

    /** Keeps the transaction of a claim short. A larger batch takes several. */
    private static final int MAX_PER_RECEIVE = 250;

    /** For all messages of one receive. */
    private static final Duration FILTER_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The messages of one receive.
     *
     * @param refused those that match no filter
     * @param undecided those for which the filters had no time left. They follow all others, so no FIFO message
     *     overtakes them
     */
    record Received(
            List<Delivery> deliveries,
            List<HeldMessage> accepted,
            List<HeldMessage> refused,
            List<HeldMessage> undecided) {

        static final String UNDECIDED_REASON = "the filters took more than " + FILTER_TIMEOUT.toSeconds() + " s";
    }

    private record Claimed(Queue queue, Trigger trigger, List<Delivery> deliveries, EventMemory.Reservation memory) {}

    /** The engine asks before each claim but the first, so a long poll ends empty once it is no longer wanted. */
    private record MappingCaller(String address, BooleanSupplier wantsMessages) implements Caller {

        @Override
        public boolean isConnected() {
            return wantsMessages.getAsBoolean();
        }

        @Override
        public boolean isInternal() {
            return true;
        }
    }

    private final MessageService messages;
    private final SqsReceiptCodec receiptCodec;
    private final EventMemory memory;
    private final Runnable onReceived;
    private volatile @Nullable CompletableFuture<Claimed> receive;

    BatchReader(MessageService messages, SqsReceiptCodec receiptCodec, EventMemory memory, Runnable onReceived) {
        this.messages = messages;
        this.receiptCodec = receiptCodec;
        this.memory = memory;
        this.onReceived = onReceived;
    }

    boolean isReceiving() {
        return receive != null;
    }

    boolean hasEnded() {
        return receive != null && receive.isDone();
    }

    /** @param isWanted is called on threads of the engine, and must take no lock */
    void receive(Trigger trigger, Queue queue, int limit, BooleanSupplier isWanted) {
        receive(trigger, queue, limit, false, WAIT_MILLIS, isWanted);
    }

    /** Like {@link #receive}, but leaves out retries, and waits for the given real time at most. */
    void receiveNew(Trigger trigger, Queue queue, int limit, long waitMillis, BooleanSupplier isWanted) {
        receive(trigger, queue, limit, true, Math.min(waitMillis, WAIT_MILLIS), isWanted);
    }

    private void receive(
            Trigger trigger, Queue queue, int limit, boolean onlyNew, long waitMillis, BooleanSupplier isWanted) {
        URI url = trigger.endpoint().url();
        Caller caller = new MappingCaller(
                "function " + trigger.definition().functionName(),
                () -> isWanted.getAsBoolean() && memory.room(url) >= limit);
        Receive request = new Receive(
                queue,
                queue.primary(),
                null,
                Math.min(limit, MAX_PER_RECEIVE),
                Receive.ANY_SIZE,
                LeaseKeeper.firstLeaseMillis(queue),
                waitMillis,
                caller,
                null,
                onlyNew);
        // The memory is counted at once, before the engine claims for another mapping.
        receive = messages.receive(request)
                .thenApply(
                        deliveries -> new Claimed(queue, trigger, deliveries, memory.reserve(url, bytes(deliveries))));
        var _ = receive.whenComplete((_, _) -> onReceived.run());
    }

    private static long bytes(List<Delivery> deliveries) {
        long bytes = 0;
        for (Delivery delivery : deliveries) {
            Message message = delivery.message();
            bytes += message.body().length + message.attributes().valueBytes();
        }
        return bytes;
    }

    /**
     * The messages, if the receive has ended. The caller must hold them all.
     *
     * @throws java.util.concurrent.CompletionException if it has failed
     */
    Optional<Received> take(MessageFilter filter) {
        CompletableFuture<Claimed> ended = receive;
        if (ended == null || !ended.isDone()) {
            return Optional.empty();
        }
        receive = null;
        Claimed claimed = ended.join();
        try {
            return Optional.of(sort(claimed, filter));
        } finally {
            claimed.memory().release();
        }
    }

    private Received sort(Claimed claimed, MessageFilter filter) {
        Received received = new Received(claimed.deliveries(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        FilterDeadline deadline = new FilterDeadline(FILTER_TIMEOUT);
        for (Delivery delivery : claimed.deliveries()) {
            HeldMessage message = hold(claimed, delivery);
            try {
                boolean matches = filter.isEmpty()
                        || filter.matches(
                                new String(message.record(), UTF_8),
                                new String(delivery.message().body(), UTF_8),
                                deadline);
                List<HeldMessage> fate = matches ? received.accepted() : received.refused();
                (received.undecided().isEmpty() ? fate : received.undecided()).add(message);
            } catch (FilterDeadline.ExceededException _) {
                received.undecided().add(message);
            }
        }
        return received;
    }

    private HeldMessage hold(Claimed claimed, Delivery delivery) {
        Queue queue = claimed.queue();
        ReceivedMessage message = ReceivedMessage.of(queue, delivery, receiptCodec.write(delivery.receipt()));
        Trigger trigger = claimed.trigger();
        byte[] record = SqsEvent.record(
                message,
                QueueArn.of(queue.key()),
                !trigger.definition().window().isZero());
        return new HeldMessage(
                message.messageId(),
                record,
                delivery.receipt(),
                memory.reserve(trigger.endpoint().url(), record.length));
    }
}
