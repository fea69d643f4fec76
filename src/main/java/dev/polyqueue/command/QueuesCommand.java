package dev.polyqueue.command;

import dev.polyqueue.command.ServerClient.Answer;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.queue.ConsumerGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

@Command(name = "queues", description = "List the queues with their counts, oldest message and pauses.")
final class QueuesCommand extends ServerCommand {

    private static final String PAGE = "1000";
    private static final long FRESH_SECONDS = 5;

    /** The server counts in the background, and answers with its previous counts meanwhile. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private static final Duration INTERVAL = Duration.ofMillis(250);

    @Parameters(arity = "0..1", paramLabel = "<text>", description = "Only queues whose name contains this")
    String search = "";

    @Option(names = "--api", paramLabel = "<api>", description = "Only those of SQS, OCI or MNS")
    @Nullable
    String api;

    @Option(names = "--account", paramLabel = "<id>", description = "Only those of this account, or of default")
    @Nullable
    String account;

    @Option(names = "--groups", description = "Give each OCI consumer group its own row")
    boolean groups;

    @Mixin
    ZoneOption zone = new ZoneOption();

    private Instant now = Instant.EPOCH;

    QueuesCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    void run(ConsoleApi console) {
        List<JsonNode> queues = counted(console);
        print(queues, () -> table(queues), "There are no such queues.");
        if (!isCounted(queues)) {
            long seconds = queues.getFirst().path("secondsSinceCount").asLong(0);
            terminal.error(
                    seconds > FRESH_SECONDS
                            ? "These counts are " + Words.age(Duration.ofSeconds(seconds)) + " old."
                            : "The server has not counted all queues yet.");
        }
    }

    private List<JsonNode> counted(ConsoleApi console) {
        Map<String, String> query = new LinkedHashMap<>(Map.of("search", search, "limit", PAGE));
        Optional.ofNullable(api).ifPresent(value -> query.put("api", value));
        Optional.ofNullable(account).ifPresent(value -> query.put("account", value));
        Deadline deadline = Deadline.after(MAX_WAIT);
        while (true) {
            List<JsonNode> queues = new ArrayList<>();
            console.pages(ConsoleApi.path("/queues", query), page -> add(page, queues));
            if (isCounted(queues) || deadline.hasPassed()) {
                return queues;
            }
            Deadline.after(INTERVAL).await();
        }
    }

    private boolean add(Answer page, List<JsonNode> queues) {
        now = page.date();
        page.body().path("queues").forEach(queues::add);
        return true;
    }

    private boolean isCounted(List<JsonNode> queues) {
        return queues.stream()
                .allMatch(queue -> queue.has("visible")
                        && queue.path("secondsSinceCount").asLong(0) <= FRESH_SECONDS
                        && (!groups
                                || queue.has("groupCounts")
                                || queue.path("consumerGroupCount").asInt() == 1));
    }

    private Table table(List<JsonNode> queues) {
        Table table = new Table(
                "QUEUE",
                "GROUP",
                "API",
                "ACCOUNT",
                "REGION",
                "VISIBLE",
                "IN FLIGHT",
                "DELAYED",
                "DEAD",
                "OLDEST",
                "PAUSED");
        boolean accounts = varies(queues, "account");
        boolean regions = varies(queues, "region");
        for (JsonNode queue : queues) {
            for (JsonNode row : groups && queue.has("groupCounts") ? queue.path("groupCounts") : List.of(queue)) {
                table.add(
                        queue.path("name").asString(),
                        row.path("groupName").asString(""),
                        queue.path("api").asString(),
                        accounts ? queue.path("account").asString() : null,
                        regions ? queue.path("region").asString() : null,
                        count(row, "visible"),
                        count(row, "inFlight"),
                        count(row, "delayed"),
                        // Elsewhere, dead letters are counted in their own queue's row
                        queue.path("api").asString().equals("OCI") ? count(row, "deadLetters") : null,
                        row.has("oldest")
                                ? Words.age(Duration.between(
                                        Instant.parse(row.path("oldest").asString()), now))
                                : "-",
                        pauses(queue, row));
            }
        }
        return table;
    }

    /** A group's row has its own pauses, its dead-letter queue's and the whole queue's. */
    private String pauses(JsonNode queue, JsonNode row) {
        String group = row.path("group").asString("");
        ArrayNode pauses = (ArrayNode) queue.path("pauses").deepCopy();
        pauses.removeIf(pause -> row.has("group")
                && pause.has("group")
                && !Set.of(group, ConsumerGroup.deadLetterGroup(group))
                        .contains(pause.path("group").asString()));
        return pauses.isEmpty() ? "no" : PauseCommand.describe(pauses, zone);
    }

    private static @Nullable Long count(JsonNode queue, String field) {
        return queue.has(field) ? queue.path(field).asLong() : null;
    }
}
