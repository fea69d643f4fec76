package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import com.oracle.bmc.queue.QueueClient;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.conformance.RawMns;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.api.oci.conformance.TestQueue;
import dev.polyqueue.testing.TestServer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A queue of any kind, used through its API's SDK and the console's API. It keeps messages for an hour, and archives
 * them for a week. Its account's clock stands still.
 */
final class ArchivingQueue implements AutoCloseable {

    enum Kind {
        SQS("sqs: {queues: [{name: orders, MessageRetentionPeriod: 3600, archive: 7d}]}"),
        SQS_FIFO("""
                sqs:
                  queues:
                    - {name: orders.fifo, FifoQueue: true, ContentBasedDeduplication: true,
                       MessageRetentionPeriod: 3600, archive: 7d}"""),
        OCI("oci: {compartmentId: shop, queues: [{displayName: orders, retentionInSeconds: 3600, archive: 7d}]}"),
        OCI_FIFO("""
                oci:
                  compartmentId: shop
                  queues:
                    - {displayName: orders, queueType: FIFO, fifoConfig: {isContentBasedDedupEnabled: true},
                       retentionInSeconds: 3600, archive: 7d}"""),
        MNS("mns: {queues: [{name: orders, MessageRetentionPeriod: 3600, archive: 7d}]}"),
        MNS_FIFO("mns: {queues: [{name: orders, QueueType: fifo, MessageRetentionPeriod: 3600, archive: 7d}]}");

        private final String file;

        Kind(String file) {
            this.file = file;
        }

        String api() {
            return name().substring(0, 3);
        }

        boolean isFifo() {
            return name().endsWith("FIFO");
        }
    }

    /** A received message, how to delete it, and how to set its visibility timeout in seconds. */
    record Held(String body, Runnable delete, IntConsumer hide) {}

    private static final String GROUP = "Ada";

    final ConsoleClient client;
    private final String serverUrl;
    private final Kind kind;
    private String key;
    private final @Nullable QueueClient oci;
    private final @Nullable MNSClient mns;
    private boolean readsDeadLetterGroup;

    ArchivingQueue(Kind kind) {
        this(TestServer.shared(), kind, kind.file);
    }

    /** Has one dead letter, and stands for its dead-letter queue. In OCI Queue, that is the group orders-dlq. */
    static ArchivingQueue withDeadLetter(Kind kind, String body) {
        String file = switch (kind) {
            case SQS -> withSource(kind, "name: shop, deadLetterQueue: {name: orders, maxReceiveCount: 1}");
            case SQS_FIFO -> kind.file + """

                        - {name: shop.fifo, FifoQueue: true, ContentBasedDeduplication: true,
                           deadLetterQueue: {name: orders.fifo, maxReceiveCount: 1}}
                    """;
            case OCI, OCI_FIFO -> kind.file.replace("archive: 7d", "deadLetterQueueDeliveryCount: 1");
            case MNS -> withSource(kind, "name: shop, DlqPolicy: {DeadLetterTargetQueue: orders, MaxReceiveCount: 1}");
            case MNS_FIFO ->
                withSource(
                        kind,
                        "name: shop, QueueType: fifo, DlqPolicy: {DeadLetterTargetQueue: orders, MaxReceiveCount: 1}");
        };
        ArchivingQueue queue = new ArchivingQueue(TestServer.shared(), kind, file);
        String target = queue.key;
        queue.key = queue.oci == null ? target.replace("orders", "shop") : target;
        queue.send(body);
        queue.receive().getFirst().hide().accept(0);
        assertThat(queue.receive()).isEmpty();
        queue.key = target;
        queue.readsDeadLetterGroup = queue.oci != null;
        await().until(() -> queue.client.listed("body", queue.path("/messages")), List.of(body)::equals);
        return queue;
    }

    /** Its messages become dead letters after one receive. Each is then in {@link #deadLetters}. */
    static ArchivingQueue withOneAttempt(Kind kind) {
        return withOneAttempt(TestServer.shared(), kind);
    }

    static ArchivingQueue withOneAttempt(TestServer server, Kind kind) {
        String file = switch (kind) {
            case SQS, SQS_FIFO ->
                """
                    sqs:
                      queues:
                        - {name: dead%1$s, FifoQueue: %2$s}
                        - {name: orders%1$s, FifoQueue: %2$s, archive: 7d,%3$s
                           deadLetterQueue: {name: dead%1$s, maxReceiveCount: 1}}
                    """.formatted(
                                kind.isFifo() ? ".fifo" : "",
                                kind.isFifo(),
                                kind.isFifo() ? " ContentBasedDeduplication: true," : "");
            case OCI, OCI_FIFO -> kind.file.replace("archive: 7d", "archive: 7d, deadLetterQueueDeliveryCount: 1");
            case MNS, MNS_FIFO ->
                kind.file.replace(
                        "}]}", ", DlqPolicy: {DeadLetterTargetQueue: dead, MaxReceiveCount: 1}}, {name: dead}]}");
        };
        return new ArchivingQueue(server, kind, file);
    }

    /** Like {@link #path}, for the dead letters of a queue {@link #withOneAttempt}. */
    String deadLetters(String rest) {
        return oci != null ? path(rest + "?group=orders-dlq") : "/" + key.replace("orders", "dead") + rest;
    }

    /** Like {@link #receive}, for the dead letters of a queue {@link #withOneAttempt}. They stay in flight. */
    void holdDeadLetters() {
        String source = key;
        key = oci == null ? key.replace("orders", "dead") : key;
        readsDeadLetterGroup = oci != null;
        receive().forEach(held -> held.hide().accept(3_000));
        key = source;
        readsDeadLetterGroup = false;
    }

    private static String withSource(Kind kind, String source) {
        return kind.file.replace("]}", ", {" + source + "}]}");
    }

    private ArchivingQueue(TestServer server, Kind kind, String file) {
        this.client = new ConsoleClient(server);
        this.serverUrl = server.url();
        this.kind = kind;
        client.declare(file);
        client.clock("freeze", "{}");
        key = client.get("/" + (kind == Kind.SQS_FIFO ? "orders.fifo" : "orders"))
                .get("key")
                .stringValue();
        oci = kind.api().equals("OCI")
                ? Clients.data(serverUrl, Clients.caller(Tenancies.named(client.account)))
                : null;
        mns = kind.api().equals("MNS") ? Mns.client(serverUrl, SignVersion.V4, client.account, "secret") : null;
    }

    /** A path of the console's API, below the queue. */
    String path(String rest) {
        return "/" + key + rest + (readsDeadLetterGroup ? (rest.contains("?") ? "&" : "?") + "group=orders-dlq" : "");
    }

    private TestQueue ociQueue() {
        TestQueue queue =
                new TestQueue(oci, client.get("/" + key).at("/attributes/id").stringValue());
        return readsDeadLetterGroup ? queue.deadLetters() : queue;
    }

    private dev.polyqueue.api.mns.conformance.TestQueue mnsQueue() {
        return new dev.polyqueue.api.mns.conformance.TestQueue(mns.getQueueRef(key), key, new RawMns(serverUrl));
    }

    void send(String... bodies) {
        sendTo(GROUP, bodies);
    }

    /** @param name the message group or channel, which standard SQS and MNS queues ignore */
    void sendTo(String name, String... bodies) {
        String group = kind.isFifo() ? name : null;
        for (String body : bodies) {
            if (oci != null) {
                ociQueue().putTo(name, body);
            } else if (mns != null) {
                mnsQueue().put(body, message -> message.setMessageGroupId(group));
            } else {
                client.sqs.sendMessage(send ->
                        send.queueUrl(client.urlOf(key)).messageBody(body).messageGroupId(group));
            }
        }
    }

    /** Only for MNS, where a FIFO queue gets a message without a group as a normal queue's dead letter. */
    void sendWithoutGroup(String body) {
        client.declare("mns: {queues: [{name: shop, DlqPolicy: {DeadLetterTargetQueue: orders, MaxReceiveCount: 1}}]}");
        key = "shop";
        mnsQueue().put(body, _ -> {});
        receive().getFirst().hide().accept(0);
        assertThat(receive()).isEmpty();
        key = "orders";
    }

    List<Held> receive() {
        if (oci != null) {
            TestQueue queue = ociQueue();
            return queue.get(get -> get.limit(10)).stream()
                    .map(message -> new Held(
                            message.getContent(),
                            () -> queue.delete(message.getReceipt()),
                            seconds -> queue.update(message.getReceipt(), seconds)))
                    .toList();
        }
        if (mns != null) {
            return Stream.ofNullable(mnsQueue().pop())
                    .map(message -> heldInMns(message.getMessageBodyAsRawString(), message.getReceiptHandle()))
                    .toList();
        }
        String url = client.urlOf(key);
        return client.receive(url, 10).stream()
                .map(message -> new Held(
                        message.body(),
                        () -> client.sqs.deleteMessage(
                                delete -> delete.queueUrl(url).receiptHandle(message.receiptHandle())),
                        seconds -> client.sqs.changeMessageVisibility(change -> change.queueUrl(url)
                                .receiptHandle(message.receiptHandle())
                                .visibilityTimeout(seconds))))
                .toList();
    }

    /** Each change gives a new handle, and MNS has no timeout below one second. */
    private Held heldInMns(String body, String firstHandle) {
        AtomicReference<String> handle = new AtomicReference<>(firstHandle);
        return new Held(body, () -> deleteInMns(handle.get()), seconds -> {
            assertThatNoException()
                    .isThrownBy(() -> handle.set(
                            mns.getQueueRef(key).changeMessageVisibilityTimeout(handle.get(), Math.max(1, seconds))));
            if (seconds == 0) {
                advance("1s");
            }
        });
    }

    private void deleteInMns(String handle) {
        assertThatNoException().isThrownBy(() -> mns.getQueueRef(key).deleteMessage(handle));
    }

    /** Receives and deletes all messages, those of each receive in reverse order, a second apart. */
    List<String> consume() {
        List<String> bodies = new ArrayList<>();
        for (List<Held> batch = receive(); !batch.isEmpty(); batch = receive()) {
            batch.forEach(held -> bodies.add(held.body()));
            for (Held held : batch.reversed()) {
                held.delete().run();
                advance("1s");
            }
        }
        return bodies;
    }

    void advance(String duration) {
        client.clock("advance", "{\"by\":\"" + duration + "\"}");
    }

    String now() {
        return client.get(path("")).get("now").stringValue();
    }

    /** The bodies of the archived messages that match, the newest first. */
    List<String> archived(String query) {
        return client.listed("body", path("/messages?state=archived&" + query));
    }

    long archivedCount() {
        return client.get(path("")).at("/archive/groups/primary/messages").asLong(0);
    }

    /** Selects archived messages for a task, and returns the task's path. */
    String select(String action, String query) {
        return task(action, "state=archived&" + query);
    }

    /** Creates a task, waits until it has counted its messages, and returns its path. */
    String task(String action, String query) {
        JsonNode created = client.post(path("/tasks?" + query), "{\"action\":\"" + action + "\",\"start\":false}");
        assertThat(created.has("id")).as("%s", created).isTrue();
        String task = "/" + key + "/tasks/" + created.get("id").stringValue();
        assertThat(awaitOtherStatus(task, "selecting").get("status").stringValue())
                .isEqualTo("selected");
        return task;
    }

    /** Runs a task, and returns how many messages it has changed and skipped. */
    List<Integer> run(String task) {
        client.post(task + "/start", "");
        JsonNode ended = awaitOtherStatus(task, "running");
        assertThat(ended.get("status").stringValue()).isEqualTo("completed");
        return List.of(ended.get("done").intValue(), ended.get("changed").intValue());
    }

    List<Integer> replay(String query) {
        return run(select("replay", query));
    }

    private JsonNode awaitOtherStatus(String task, String status) {
        return await().until(
                        () -> client.get(task),
                        found -> !found.get("status").stringValue().equals(status));
    }

    @Override
    public void close() {
        if (oci != null) {
            oci.close();
        }
        if (mns != null) {
            mns.close();
        }
    }
}
