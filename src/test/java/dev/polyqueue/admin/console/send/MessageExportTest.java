package dev.polyqueue.admin.console.send;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.engine.message.Attempts;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An export remembers only its first IDs on the heap, and still repeats none. */
class MessageExportTest {

    private static final int MAX_ON_HEAP = 2;
    private static final long BEYOND_HEAP = MAX_ON_HEAP + 1;

    private final Queue queue = mock();
    private final QueueAdminAdapter api = mock(withSettings()
            .defaultAnswer(call -> call.getMethod().getName().equals("messageId")
                    ? "message " + call.getArgument(0)
                    : Provider.AWS.queueApi()));

    @TempDir
    Path directory;

    @Test
    void aLargeExportRepeatsNoMessageAndNoDeduplicationId() {
        List<FoundMessage> messages = Stream.concat(
                        first(BEYOND_HEAP).stream(),
                        Stream.of(message(BEYOND_HEAP, BEYOND_HEAP), message(BEYOND_HEAP + 1, BEYOND_HEAP)))
                .toList();

        List<JsonNode> lines = export(messages, directory);

        assertThat(lines.subList(MAX_ON_HEAP, lines.size()))
                .map(line -> line.get("deduplicationId").stringValue())
                .containsExactly("order " + BEYOND_HEAP, "message " + (BEYOND_HEAP + 1));
    }

    @Test
    void onlyALargeExportNeedsATemporaryFile() {
        Path missing = directory.resolve("missing");

        assertThat(export(first(MAX_ON_HEAP), missing)).hasSize(2);
        assertThat(export(first(BEYOND_HEAP), missing).getLast().path("error").asString(""))
                .contains("incomplete because the server could not write a temporary file");
    }

    private List<JsonNode> export(List<FoundMessage> messages, Path temporary) {
        try (MessageExport export = new MessageExport(
                () -> new MessageExport.Step(messages, true),
                _ -> true,
                new ExportConverter(queue, mock(), api, new SpillingLongSet(MAX_ON_HEAP, temporary)),
                () -> 1,
                new SpillingLongSet(MAX_ON_HEAP, temporary))) {
            byte[] chunk;
            try {
                chunk = export.nextChunk().orElseThrow();
            } catch (UncheckedIOException failure) {
                chunk = export.failure(failure).orElseThrow();
            }
            return new String(chunk, StandardCharsets.UTF_8)
                    .lines()
                    .map(JsonMapper.shared()::readTree)
                    .toList();
        }
    }

    private static List<FoundMessage> first(long count) {
        return LongStream.rangeClosed(1, count).mapToObj(id -> message(id, id)).toList();
    }

    private static FoundMessage message(long id, long order) {
        Attributes attributes = new Attributes(List.of(), Map.of("MessageDeduplicationId", "order " + order));
        Message message = new Message(id, new byte[0], attributes, 1, 0, null, "Ada", id, null, Attempts.NONE);
        return new FoundMessage(message, Queued.fifo(1, id, id, "Ada"), 0, 0, 0);
    }
}
