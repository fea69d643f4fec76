package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.platform.postgres.RunningPostgres;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.SmallDisk;
import dev.polyqueue.testing.TestDatabase;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.ListMessageMoveTasksResultEntry;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.SqsException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The bundled PostgreSQL on a disk of 200 MB: it refuses sends before the disk is full, and never stops. */
@Order(1)
@Slow
class SmallDiskIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String BODY = "x".repeat(200_000);
    private static final int CLIENTS = 4;
    private static final int MESSAGES_THAT_FILL_THE_DISK = 1_000;
    private static final long NEARLY_FULL_BYTES = 20 << 20;

    /** The archives give way at 112 MB, and sends are refused at 100. */
    private static final long LITTLE_SPARE_BYTES = 120 << 20;

    private static final long NO_SPARE_BYTES = 60 << 20;

    private static SmallDisk disk;
    private static ServerProcess server;
    private static SqsClient sqs;

    @BeforeAll
    static void start() {
        disk = SmallDisk.mount(200).orElse(null);
        assumeTrue(disk != null, "mounting a disk needs root rights");
        server = ServerProcess.start(disk.path(), Map.of("POLYQUEUE_TEST_TOOLS", "true"));
        sqs = Clients.sqs(server.url());
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            sqs.close();
            server.stop();
        }
        if (disk != null) {
            disk.close();
        }
    }

    @AfterEach
    void postgresNeverRanOutOfSpace() throws IOException {
        try (Stream<Path> logs = Files.find(disk.path(), 2, (file, attributes) -> file.endsWith("log"))) {
            assertThat(logs.findFirst().orElseThrow()).content().doesNotContain("No space left");
        }
    }

    @Test
    @Extended
    void moreDataThanTheDiskHoldsCanPassThroughAQueue() throws Exception {
        String queue = Clients.createQueue(sqs, "busy");
        Callable<Boolean> client = () -> {
            for (int i = 0; i < MESSAGES_THAT_FILL_THE_DISK / CLIENTS; i++) {
                sendWhenAccepted(queue);
                Clients.receive(sqs, queue, 60).forEach(message -> delete(queue, message));
            }
            return true;
        };

        ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
        try {
            for (Future<Boolean> done : clients.invokeAll(
                    Stream.generate(() -> client).limit(CLIENTS).toList())) {
                done.get();
            }
        } finally {
            clients.shutdownNow();
        }

        drain(queue);
        assertThat(Clients.messagesIn(sqs, queue)).isZero();
    }

    @Test
    void aBacklogStopsSendsButNotConsumers() throws Exception {
        String queue = Clients.createQueue(sqs, "backlog");

        int accepted = fill(queue, 80);

        assertThat(server.output()).contains("The database is out of disk space", "MB are reserved");
        assertThat(server.ready()).as("consumers can still make room").isTrue();
        assertThat(drain(queue)).isEqualTo(accepted);
        sendWhenAccepted(queue);
        drain(queue);
    }

    @Test
    void anArchiveGivesWayToABacklogEvenDuringABackup() {
        String queue = Clients.createQueue(sqs, "archiving");
        String console = server.url() + "/_polyqueue/queues/archiving?account=default";
        Http.send(Http.request(console)
                .header("Content-Type", "application/json")
                .method("PATCH", BodyPublishers.ofString("{\"archive\":\"7d\"}")));
        RunningPostgres postgres = RunningPostgres.find(disk.path());
        TestDatabase database = new TestDatabase("polyqueue", postgres.url(), postgres.user(), postgres.password());

        disk.resize(400);
        try (HeldLock backup = new HeldLock(database, "LOCK TABLE archived_message IN ACCESS SHARE MODE")) {
            try {
                await().atMost(PATIENCE).until(() -> {
                    sendWhenAccepted(queue);
                    drain(queue);
                    return Clients.gauge(server.url(), "polyqueue_archive_messages") > 0;
                });
                assertThat(Clients.gauge(server.url(), "polyqueue_archive_limit_bytes"))
                        .isLessThan(200 << 20);
                backup.execute("SELECT 'still connected'");
            } finally {
                disk.resize(200);
            }

            int accepted = fill(queue, 80);

            await().atMost(PATIENCE).until(() -> server.output().contains("reader of the archives was disconnected"));
            await().atMost(PATIENCE)
                    .until(() ->
                            Sql.run(database, "SELECT id FROM archived_message").isEmpty());
            assertThat(drain(queue)).isEqualTo(accepted);
        } finally {
            Http.send(Http.request(console).DELETE());
        }
    }

    @Test
    void selectionsAreRefusedBeforeTheyCostAnArchive() throws IOException {
        String queue = sqs.createQueue(create -> create.queueName("selected.fifo")
                        .attributes(Map.of(
                                QueueAttributeName.FIFO_QUEUE, "true",
                                QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true")))
                .queueUrl();
        console("PATCH", "?", "{\"archive\":\"7d\"}");
        disk.resize(400);
        Path filler = disk.path().resolve("filler");
        try (OutputStream out = Files.newOutputStream(filler)) {
            await().atMost(PATIENCE)
                    .until(() -> Clients.gauge(server.url(), "polyqueue_archive_limit_bytes") > 50 << 20);
            for (int i = 0; i < 1_000; i++) {
                List<SendMessageBatchRequestEntry> batch = Stream.generate(
                                () -> UUID.randomUUID().toString())
                        .limit(10)
                        .map(id -> SendMessageBatchRequestEntry.builder()
                                .id(id)
                                .messageBody(id)
                                .messageGroupId(DigestUtils.sha512Hex(id))
                                .build())
                        .toList();
                sqs.sendMessageBatch(send -> send.queueUrl(queue).entries(batch));
            }
            Clients.receive(sqs, queue, 60).forEach(message -> delete(queue, message));
            while (filler.toFile().getUsableSpace() > LITTLE_SPARE_BYTES) {
                out.write(new byte[1 << 20]);
            }

            List<JsonNode> selections =
                    Stream.generate(SmallDiskIT::select).limit(40).toList();

            Clients.receive(sqs, queue, 60).forEach(message -> delete(queue, message));
            assertThat(console("GET", "/messages?state=archived&", "").get("messages"))
                    .as("finished before and after")
                    .hasSize(20);
            assertThat(selections.getFirst().get("status").stringValue()).isEqualTo("selected");
            assertThat(selections.toString()).contains("There is not enough disk space");
            assertThat(console("POST", "/tasks?", "{\"action\":\"delete\"}").has("id"))
                    .isTrue();
            await().atMost(PATIENCE).until(() -> Clients.messagesIn(sqs, queue) == 0);
        } finally {
            Files.delete(filler);
            sqs.deleteQueue(delete -> delete.queueUrl(queue));
            disk.resize(200);
        }
    }

    @Test
    void aFullDiskStoresNoSelectionButRunsADeleteTask() throws IOException {
        String queue = Clients.createQueue(sqs, "crowded");
        sendWhenAccepted(queue);
        String console = server.url() + "/_polyqueue/queues/crowded/";
        Path filler = disk.path().resolve("filler");
        try (OutputStream out = Files.newOutputStream(filler)) {
            while (filler.toFile().getUsableSpace() > NO_SPARE_BYTES) {
                out.write(new byte[1 << 20]);
            }
            await().atMost(PATIENCE).until(() -> Clients.gauge(server.url(), "polyqueue_archive_messages") == 0);

            HttpResponse<String> selection =
                    Http.send(Http.request(console + "selections?account=default&search=nothing")
                            .POST(BodyPublishers.noBody()));
            Http.send(Http.request(console + "tasks?account=default")
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString("{\"action\":\"delete\"}")));

            assertThat(selection.statusCode()).isEqualTo(409);
            assertThat(selection.body()).contains("There is not enough disk space");
            await().atMost(PATIENCE).until(() -> Clients.messagesIn(sqs, queue) == 0);
        } finally {
            Files.delete(filler);
            sqs.deleteQueue(delete -> delete.queueUrl(queue));
        }
    }

    private static JsonNode select() {
        JsonNode created = console("POST", "/selections?", "");
        return created.has("id")
                ? await().until(
                                () -> console(
                                        "GET",
                                        "/selections/" + created.get("id").stringValue() + "?",
                                        ""),
                                selection ->
                                        !selection.get("status").stringValue().equals("selecting"))
                : created;
    }

    private static JsonNode console(String method, String path, String body) {
        return JsonMapper.shared()
                .readTree(Http.send(Http.request(
                                        server.url() + "/_polyqueue/queues/selected.fifo" + path + "account=default")
                                .header("Content-Type", "application/json")
                                .method(method, BodyPublishers.ofString(body)))
                        .body());
    }

    /** The table's file cannot shrink while the last message is at its end. */
    @Test
    void aPurgeMakesRoomAlthoughALaterMessageStays() {
        String purged = Clients.createQueue(sqs, "purged");
        String kept = Clients.createQueue(sqs, "kept");
        for (int i = 0; i < 80; i++) {
            sendWhenAccepted(purged);
        }
        int accepted = fill(kept, 1);

        sqs.purgeQueue(purge -> purge.queueUrl(purged));

        for (int i = 0; i < 50; i++) {
            sendWhenAccepted(kept);
        }
        assertThat(drain(kept)).isEqualTo(accepted + 50);
    }

    @Test
    void aRedrivePausesWhileTheDiskIsNearlyFull() throws IOException {
        String destination = Clients.createQueue(sqs, "redriven");
        String source = createDeadLetterQueue("dead");
        String empty = createDeadLetterQueue("empty");
        sendWhenAccepted(source);

        Path filler = disk.path().resolve("filler");
        try (OutputStream out = Files.newOutputStream(filler)) {
            while (filler.toFile().getUsableSpace() > NEARLY_FULL_BYTES) {
                out.write(new byte[1 << 20]);
            }
            startRedrive(source, destination);
            startRedrive(empty, destination); // needs no space, and gets its turn after the first task

            await().atMost(PATIENCE).until(() -> redrive(empty).status().equals("COMPLETED"));
            assertThat(redrive(source).status()).isEqualTo("RUNNING");
            assertThat(Clients.messagesIn(sqs, source)).isOne();
            assertThat(Clients.messagesIn(sqs, destination)).isZero();
        } finally {
            Files.delete(filler);
        }

        await().atMost(PATIENCE).until(() -> redrive(source).status().equals("COMPLETED"));
        assertThat(drain(destination)).isOne();
    }

    private static String createDeadLetterQueue(String name) {
        String queue = Clients.createQueue(sqs, name);
        String policy = "{\"deadLetterTargetArn\":\"" + arn(queue) + "\",\"maxReceiveCount\":1}";
        sqs.createQueue(create ->
                create.queueName(name + "-origin").attributes(Map.of(QueueAttributeName.REDRIVE_POLICY, policy)));
        return queue;
    }

    private static void startRedrive(String source, String destination) {
        sqs.startMessageMoveTask(start -> start.sourceArn(arn(source)).destinationArn(arn(destination)));
    }

    private static ListMessageMoveTasksResultEntry redrive(String source) {
        return sqs.listMessageMoveTasks(list -> list.sourceArn(arn(source)))
                .results()
                .get(0);
    }

    private static String arn(String queue) {
        return sqs.getQueueAttributes(get -> get.queueUrl(queue).attributeNames(QueueAttributeName.QUEUE_ARN))
                .attributes()
                .get(QueueAttributeName.QUEUE_ARN);
    }

    /** Sends a minimum number of messages and then goes on until one is refused. Returns how many were accepted. */
    private static int fill(String queue, int minimum) {
        int accepted = 0;
        for (; accepted < minimum; accepted++) {
            sendWhenAccepted(queue);
        }
        while (send(queue)) {
            assertThat(++accepted).isLessThan(MESSAGES_THAT_FILL_THE_DISK);
        }
        return accepted;
    }

    private static void sendWhenAccepted(String queue) {
        if (!send(queue)) {
            await("room for a message").atMost(PATIENCE).until(() -> send(queue));
        }
    }

    private static boolean send(String queue) {
        try {
            sqs.sendMessage(send -> send.queueUrl(queue).messageBody(BODY));
            return true;
        } catch (SqsException e) {
            assertThat(e.statusCode()).isEqualTo(503);
            return false;
        }
    }

    private static int drain(String queue) {
        int deleted = 0;
        for (List<Message> messages; !(messages = Clients.receive(sqs, queue, 60)).isEmpty(); ) {
            messages.forEach(message -> delete(queue, message));
            deleted += messages.size();
        }
        return deleted;
    }

    private static void delete(String queue, Message message) {
        sqs.deleteMessage(delete -> delete.queueUrl(queue).receiptHandle(message.receiptHandle()));
    }
}
