package dev.polyqueue.engine;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.search.ArchiveCriteria;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageQueryService;
import dev.polyqueue.engine.message.search.MessageSearchService;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.message.search.SearchCriteria;
import dev.polyqueue.engine.message.search.SearchOrder;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup.ConsumerGroupDraft;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.QueueSettings;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.queue.QueueSettings.DeduplicationScope;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.engine.queue.Revision;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.AccountClock;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.PlainQueue;
import dev.polyqueue.testing.TestServer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The engine of a running server, with short methods for what tests often do. */
final class EngineFixture {

    static final String ACCOUNT = "000000000000";

    private static final AtomicInteger NUMBER = new AtomicInteger();
    private static final AtomicLong ACCOUNTS = new AtomicLong(470_000_000_000L);

    final QueueService queues;
    final MessageService messages;
    final MessageQueryService queries;
    final AccountClock clock;
    private final MessageSearchService search;

    EngineFixture(TestServer server) {
        this(server, ACCOUNT);
    }

    private EngineFixture(TestServer server, String account) {
        this.queues = server.bean(QueueService.class);
        this.messages = server.bean(MessageService.class);
        this.queries = server.bean(MessageQueryService.class);
        this.search = server.bean(MessageSearchService.class);
        this.clock = new AccountClock(server.bean(ClockRegistry.class), account);
    }

    /** In an account of its own, whose clock moves only when the test moves it, on the server that all tests share. */
    static EngineFixture withClock() {
        EngineFixture engine = new EngineFixture(TestServer.shared(), Long.toString(ACCOUNTS.incrementAndGet()));
        engine.clock.freeze();
        return engine;
    }

    QueueKey newKey(Provider provider) {
        return new QueueKey(provider, clock.account(), "engine-test", "q" + NUMBER.incrementAndGet());
    }

    Queue create(Provider provider, QueueKind kind, UnaryOperator<QueueSettings> settings) {
        QueueDefinition definition = new QueueDefinition(settings.apply(PlainQueue.SETTINGS), Map.of(), Map.of());
        return queues.create(new QueueDraft(newKey(provider), kind, definition)).orElseThrow();
    }

    Queue standard() {
        return create(Provider.AWS, QueueKind.STANDARD, UnaryOperator.identity());
    }

    Queue fifo() {
        return create(Provider.AWS, QueueKind.FIFO, UnaryOperator.identity());
    }

    /** A queue with channels and a dead-letter group. @param maxReceiveCount 0 for any number */
    Queue channelled(int maxReceiveCount) {
        return channelled(QueueKind.STANDARD, maxReceiveCount);
    }

    Queue channelled(QueueKind kind, int maxReceiveCount) {
        QueueSettings settings = new QueueSettings(
                Duration.ZERO,
                Duration.ofSeconds(30),
                Duration.ofDays(1),
                Duration.ZERO,
                1 << 20,
                maxReceiveCount == 0 ? null : new Redrive(null, maxReceiveCount),
                DeduplicationScope.MESSAGE_GROUP,
                QueueSettings.DEFAULT_DEDUPLICATION_WINDOW,
                Bucketing.CHANNEL);
        QueueDefinition definition = new QueueDefinition(settings, Map.of(), Map.of());
        ConsumerGroupDraft primary = new ConsumerGroupDraft(ConsumerGroup.PRIMARY, true, ConsumerGroupDefinition.ALL);
        return queues.create(new QueueDraft(newKey(Provider.OCI), kind, definition, primary))
                .orElseThrow();
    }

    /** An MNS queue. A standard one has priorities. */
    Queue mns(QueueKind kind, @Nullable Redrive redrive) {
        return create(
                Provider.ALIBABA,
                kind,
                plain -> new QueueSettings(
                        plain.delay(),
                        plain.visibilityTimeout(),
                        plain.retention(),
                        plain.receiveWait(),
                        plain.maximumMessageSize(),
                        redrive,
                        plain.deduplicationScope(),
                        plain.deduplicationWindow(),
                        kind == QueueKind.FIFO ? Bucketing.RECEIVE_STATE : Bucketing.PRIORITY));
    }

    /** Adds a consumer group; empty if the name is taken. */
    Optional<Queue> addGroup(Queue queue, ConsumerGroupDraft group) {
        return queues.revise(
                queue.key(),
                before -> before.consumerGroup(group.name()).isPresent()
                        ? Optional.empty()
                        : Optional.of(Revision.of(before).withNewConsumerGroup(group)));
    }

    /** Whether new messages are delivered to the primary group. */
    Queue enablePrimary(Queue queue, boolean enabled) {
        return queues.revise(
                        queue.key(),
                        before -> Optional.of(Revision.of(before)
                                .withConsumerGroup(
                                        ConsumerGroup.PRIMARY,
                                        before.primary().definition().withEnabled(enabled))))
                .orElseThrow();
    }

    List<SentMessage> send(Queue queue, String... bodies) {
        return get(messages.send(
                queue,
                Stream.of(bodies)
                        .map(body -> NewMessage.standard(bytes(body), Attributes.NONE, 0))
                        .toList()));
    }

    SentMessage sendFifo(Queue queue, String group, String deduplication, String body) {
        return get(messages.send(
                        queue, List.of(NewMessage.fifo(bytes(body), Attributes.NONE, 0, group, deduplication))))
                .get(0);
    }

    List<Delivery> receive(Queue queue, int limit) {
        return get(receiving(queue, limit, 30_000, 0));
    }

    List<Delivery> receive(Queue queue, ConsumerGroup group, int limit) {
        return get(messages.receive(new Receive(queue, group, limit, 30_000, 0, () -> true, null)));
    }

    /** Where a consumer group's messages are, the oldest first, as the console would find them. */
    List<MessagePosition> positions(Queue queue, ConsumerGroup group) {
        return search.next(queue, group, everything(SearchOrder.FIRST_SENT_FIRST), null, 1_000).messages().stream()
                .map(FoundMessage::position)
                .toList();
    }

    static SearchCriteria everything(SearchOrder order) {
        return new SearchCriteria(
                MessageState.ANY, order, "", List.of(), "", "", "", "", 0, Long.MAX_VALUE, ArchiveCriteria.ANY, 0);
    }

    CompletableFuture<List<Delivery>> receiving(Queue queue, int limit, long visibilityMillis, long waitMillis) {
        return messages.receive(
                new Receive(queue, queue.primary(), limit, visibilityMillis, waitMillis, () -> true, null));
    }

    Settled.Outcome delete(Queue queue, Receipt receipt, ReceiptRule rule) {
        return get(messages.delete(queue, List.of(receipt), rule)).get(0).outcome();
    }

    Settled change(Queue queue, Receipt receipt, long timeoutMillis, ReceiptRule rule) {
        return get(messages.changeVisibility(queue, List.of(new VisibilityChange(receipt, timeoutMillis)), rule))
                .get(0);
    }

    MessageCounts counts(Queue queue) {
        return messages.counts(queue, queue.primary());
    }

    static List<String> bodies(List<Delivery> deliveries) {
        return deliveries.stream()
                .map(delivery -> new String(delivery.message().body(), StandardCharsets.UTF_8))
                .toList();
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static <T> T get(CompletableFuture<T> future) {
        try {
            return future.get(Patience.MILLIS, TimeUnit.MILLISECONDS);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
