package dev.polyqueue.command;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

@Command(name = "dead-letters", description = "Count the dead letters of a queue or in a dead-letter queue, by cause.")
final class DeadLettersCommand extends ServerCommand {

    @Parameters(paramLabel = QueueOptions.LABEL, description = QueueOptions.DESCRIPTION)
    String name = "";

    @Option(names = "--by", paramLabel = "<attribute>", description = "Also count by this attribute's values")
    String attribute = "";

    @Mixin
    QueueOptions queue = new QueueOptions();

    @Mixin
    ZoneOption zone = new ZoneOption();

    /** By queue, source, cause and value. */
    private final Map<List<JsonNode>, ObjectNode> kinds = new LinkedHashMap<>();

    private long read;

    DeadLettersCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    void run(ConsoleApi console) {
        Target target = queue.find(console, name);
        try (ProgressLine progress = new ProgressLine(terminal)) {
            for (JsonNode place : target.found().path("deadLetters")) {
                console.pages(
                        target.path(place, "/dead-letters", Map.of("by", attribute, "withoutLive", "true")), page -> {
                            page.body().path("kinds").forEach(kind -> add(place, (ObjectNode) kind));
                            read += page.body().path("read").asLong();
                            progress.show("Read " + Words.count(read, "message"));
                            return true;
                        });
            }
        }
        List<ObjectNode> sorted = kinds.values().stream()
                .sorted(Comparator.comparingLong(kind -> -kind.path("messages").asLong()))
                .toList();
        print(sorted, () -> table(sorted), "There are no dead letters.");
    }

    private void add(JsonNode place, ObjectNode kind) {
        if (!place.has("source") || place.path("source").equals(kind.path("source"))) {
            kind.set("queue", place.path("name"));
            kinds.merge(
                    List.of(place, kind.path("source"), kind.at("/cause/kind"), kind.path("value")),
                    kind,
                    DeadLettersCommand::plus);
        }
    }

    private static ObjectNode plus(ObjectNode sum, ObjectNode more) {
        if (time(more, "oldest").isBefore(time(sum, "oldest"))) {
            sum.set("oldest", more.path("oldest"));
        }
        if (time(more, "newest").isAfter(time(sum, "newest"))) {
            sum.set("newest", more.path("newest"));
        }
        return sum.put(
                "messages",
                sum.path("messages").asLong() + more.path("messages").asLong());
    }

    private static Instant time(JsonNode kind, String field) {
        return Instant.parse(kind.path(field).asString());
    }

    private Table table(List<ObjectNode> sorted) {
        Table table = new Table(
                "QUEUE", "SOURCE", "MESSAGES", "CAUSE", attribute, "FIRST SENT (" + zone.name() + ")", "EXAMPLE");
        for (JsonNode kind : sorted) {
            table.add(
                    kind.path("queue").asString(),
                    kind.path("source").asString(""),
                    kind.path("messages").asLong(),
                    kind.at("/cause/kind").asString("none"),
                    kind.path("value").asString(""),
                    zone.cell(time(kind, "oldest")),
                    kind.at("/cause/explanation").asString(""));
        }
        return table;
    }
}
