package dev.polyqueue.command;

import dev.polyqueue.command.FilterOptions.Filter;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

@Command(name = "find", description = "Search queues and their archives, without receiving any message.")
final class FindCommand extends ServerCommand {

    private static final String PAGE = "100";
    private static final int MAX_LIMIT = 10_000;
    private static final int MAX_BODY = 100;

    @Parameters(arity = "0..1", paramLabel = QueueOptions.LABEL, description = "The queue. Default: all queues")
    @Nullable
    String name;

    @Mixin
    FilterOptions filters = new FilterOptions();

    @Option(names = "--limit", paramLabel = "<number>", description = "The most messages to list. Default: 100")
    int limit = 100;

    @Mixin
    QueueOptions queue = new QueueOptions();

    /** In the form of the API's search results. One more than the limit shows that the list is cut. */
    private final Map<List<JsonNode>, JsonNode> results = new LinkedHashMap<>();

    FindCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    void run(ConsoleApi console) {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new UsageException("--limit must be from 1 to " + MAX_LIMIT + ". For more messages, use export");
        }
        queue.checkNamed(name);
        Target target = name == null ? null : queue.find(console, name);
        Filter filter = filters.resolve(
                () -> target == null ? console.get("/clocks").date() : target.now(), Map.of("limit", PAGE));
        Map<String, String> query = target == null ? queue.query() : target.scope();
        query.putAll(filter.parameters());
        try (ProgressLine progress = new ProgressLine(terminal)) {
            console.pages(ConsoleApi.path("/search", query), page -> {
                page.body().path("results").forEach(this::add);
                progress.show("Found " + results.size() + ", with "
                        + Words.count(page.body().path("remaining").asLong(), "queue") + " to go");
                return results.size() <= limit;
            });
        }
        List<JsonNode> shown = results.values().stream().limit(limit).toList();
        print(shown, () -> table(shown), "No messages match" + filter.period() + ".");
        if (results.size() > limit) {
            terminal.error("More messages match. Narrow the search, or raise --limit.");
        }
    }

    /** A message that is received or archived during the search can come twice. Its later state wins. */
    private void add(JsonNode result) {
        List<JsonNode> identity = Stream.of("/api", "/account", "/region", "/key", "/group", "/message/id")
                .map(result::at)
                .toList();
        results.put(identity, result);
    }

    private Table table(List<JsonNode> shown) {
        String sent = "SENT (" + filters.zone.name() + ")";
        Table table = new Table(
                "QUEUE", "GROUP", "API", "ACCOUNT", "REGION", "ID", "STATE", "ATTEMPTS", "CAUSE", sent, "BODY");
        boolean accounts = varies(shown, "account");
        boolean regions = varies(shown, "region");
        for (JsonNode result : shown) {
            JsonNode message = result.path("message");
            table.add(
                    result.path("queue").asString(),
                    result.path("consumerGroup").asString(""),
                    result.path("api").asString(),
                    accounts ? result.path("account").asString() : null,
                    regions ? result.path("region").asString() : null,
                    message.path("id").asString(),
                    message.path("state").asString()
                            + (message.has("archived")
                                    ? " (" + message.at("/archived/outcome").asString() + ")"
                                    : ""),
                    attempts(message),
                    message.at("/cause/kind").asString(""),
                    filters.zone.cell(Instant.parse(message.path("sent").asString())),
                    body(message));
        }
        return table;
    }

    /** A dead letter's receive count may have begun again, but its attempts keep their numbers. */
    private static @Nullable Integer attempts(JsonNode message) {
        return message.path("attempts")
                .valueStream()
                .map(attempt -> attempt.path("number").asInt())
                .max(Integer::compare)
                .orElse(null);
    }

    private static String body(JsonNode message) {
        String text = message.path(message.has("decodedBody") ? "decodedBody" : "body")
                .asString("");
        if (text.codePointCount(0, text.length()) <= MAX_BODY) {
            return text;
        }
        String part = message.path("excerpt").asString(text);
        return part.codePointCount(0, part.length()) <= MAX_BODY
                ? part
                : part.substring(0, part.offsetByCodePoints(0, MAX_BODY)) + "...";
    }
}
