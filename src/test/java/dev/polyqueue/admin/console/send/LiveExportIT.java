package dev.polyqueue.admin.console.send;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.catalog.QueueReference;
import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.admin.testtools.TestAccount;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls the service, because over HTTP the buffers hide when the server reads. */
class LiveExportIT {

    /** More than a search can sort. */
    private static final int MANY = 10_100;

    private final TestServer server = TestServer.shared();
    private final MessageService messages = server.bean(MessageService.class);

    @Slow
    @ParameterizedTest
    @ValueSource(
            strings = {
                "sqs: {queues: [{name: live}]}",
                "oci: {compartmentId: shop, queues: [{displayName: live}]}",
                "mns: {queues: [{name: live}]}"
            })
    void aLargeQueuesExportAndListAreWholeWhileConsumersReceiveAndRelease(String queueFile) {
        try (CreatedAccount account = CreatedAccount.with(queueFile)) {
            Queue queue =
                    server.bean(QueueCatalog.class).find(new QueueReference("live", null, account.tools.number, null));
            List<String> sent =
                    IntStream.range(0, MANY).mapToObj(n -> "<" + n + ">").toList();
            sent.stream()
                    .map(body -> message(queue, body))
                    .gather(Gatherers.windowFixed(100))
                    .forEach(batch -> messages.send(queue, batch).join());
            Runnable consume = consumers(queue);

            List<String> exported = new ArrayList<>();
            try (MessageExport export =
                    server.bean(MessageExportService.class).export(queue, null, Map.of(), null, null)) {
                for (Optional<byte[]> chunk; (chunk = export.nextChunk()).isPresent(); consume.run()) {
                    new String(chunk.get(), StandardCharsets.UTF_8)
                            .lines()
                            .forEach(line ->
                                    exported.add(body(JsonMapper.shared().readTree(line))));
                }
            }

            assertThat(exported.size()).isEqualTo(MANY);
            assertThat(Set.copyOf(exported).size()).isEqualTo(MANY);
            assertThat(Set.copyOf(list(account, consumers(queue))).size()).isEqualTo(MANY);
            assertThat(list(account, () -> {}).size()).as("undisturbed").isEqualTo(MANY);
        }
    }

    /** They hold many messages at first, and in each run release more than they receive. */
    private Runnable consumers(Queue queue) {
        Deque<List<Delivery>> held = new ArrayDeque<>();
        IntStream.range(0, 40).forEach(_ -> held.add(receive(queue)));
        return () -> {
            held.addFirst(receive(queue));
            for (int i = 0; i < 2 && !held.isEmpty(); i++) {
                List<VisibilityChange> releases = held.removeLast().stream()
                        .map(delivery -> new VisibilityChange(delivery.receipt(), 0))
                        .toList();
                messages.changeVisibility(queue, releases, ReceiptRule.LATEST).join();
            }
        };
    }

    private static List<String> list(CreatedAccount account, Runnable betweenPages) {
        List<String> bodies = new ArrayList<>();
        for (String after = ""; after != null; betweenPages.run()) {
            JsonNode page =
                    account.tools.get("queues/live/messages?limit=500" + after).body();
            page.required("messages").forEach(message -> bodies.add(body(message)));
            after = page.has("next") ? "&after=" + page.get("next").stringValue() : null;
        }
        return bodies;
    }

    private static String body(JsonNode message) {
        return message.required("body").stringValue();
    }

    private static NewMessage message(Queue queue, String body) {
        int priority = queue.settings().bucketing() == Bucketing.PRIORITY ? 8 : 0;
        return new NewMessage(body.getBytes(StandardCharsets.UTF_8), Attributes.NONE, 0, priority, null, null, null);
    }

    private List<Delivery> receive(Queue queue) {
        return messages.receive(new Receive(queue, queue.primary(), 100, 3_600_000, 0, () -> true, null))
                .join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2200-01-01T00:00:00Z"})
    void whatIsSentAfterTheStartIsLeftOut(String sentBefore) {
        TestAccount account = TestAccount.on(server);
        String url =
                account.sqs.createQueue(request -> request.queueName("live")).queueUrl();
        Queue queue = server.bean(QueueService.class).ofAccount(account.number).getFirst();
        account.send(url, "before");

        try (MessageExport export = server.bean(MessageExportService.class)
                .export(queue, null, sentBefore.isEmpty() ? Map.of() : Map.of("sentBefore", sentBefore), null, null)) {
            server.bean(ClockRegistry.class).advance(account.number, Duration.ofSeconds(1));
            account.send(url, "after");

            assertThat(Stream.generate(export::nextChunk)
                            .takeWhile(Optional::isPresent)
                            .flatMap(chunk -> new String(chunk.orElseThrow(), StandardCharsets.UTF_8).lines()))
                    .singleElement()
                    .asString()
                    .contains("before");
        }
    }
}
