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
import tools.jackson.databind.node.ObjectNode;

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
            throw new CommandException("--limit must be from 1 to " + MAX_LIMIT + ". For more messages, use export");
        }
        Filter filter;
        try (ProgressLine progress = new ProgressLine(terminal)) {
            filter = name == null ? searchAll(console, progress) : search(console, queue.find(console, name), progress);
        }
        List<JsonNode> shown = results.values().stream().limit(limit).toList();
        print(shown, () -> table(shown), "No messages match" + filter.period() + ".");
        if (results.size() > limit) {
            terminal.error("More messages match. Narrow the search, or raise --limit.");
        }
    }

    private Filter searchAll(ConsoleApi console, ProgressLine progress) {
        if (queue.group != null || queue.api != null || queue.region != null) {
            throw new CommandException("--group, --api and --region need a queue's name");
        }
        Filter filter = filters.resolve(() -> console.get("/clocks").date(), Map.of("limit", PAGE));
        Map<String, String> query = queue.query();
        query.putAll(filter.parameters());
        console.pages(ConsoleApi.path("/search", query), page -> {
            page.body().path("results").forEach(this::add);
            progress.show("Found " + results.size() + ", with "
                    + Words.count(page.body().path("remaining").asLong(), "queue") + " to go");
            return results.size() <= limit;
        });
        return filter;
    }

    private Filter search(ConsoleApi console, Target target, ProgressLine progress) {
        Filter filter = filters.resolve(target::now, Map.of("limit", PAGE));
        Map<String, String> query = new LinkedHashMap<>(filter.parameters());
        if (list(console, target, query, progress) && query.putIfAbsent("state", "archived") == null) {
            list(console, target, query, progress);
        }
        return filter;
    }

    /** Returns whether it has read all groups to their ends. */
    private boolean list(ConsoleApi console, Target target, Map<String, String> query, ProgressLine progress) {
        boolean namesGroups = target.consumerGroups().size() > 1;
        for (Target group : target.groups()) {
            ObjectNode place = place(group, namesGroups);
            boolean isRead = console.pages(group.path("/messages", query), page -> {
                page.body()
                        .path("messages")
                        .forEach(message -> add(place.deepCopy().set("message", message)));
                progress.show("Found " + results.size() + " so far");
                return results.size() <= limit;
            });
            if (!isRead) {
                return false;
            }
        }
        return true;
    }

    /** A message that is received or archived during the search can come twice. Its later state wins. */
    private void add(JsonNode result) {
        List<JsonNode> identity = Stream.of("/api", "/account", "/region", "/key", "/group", "/message/id")
                .map(result::at)
                .toList();
        results.put(identity, result);
    }

    /** The fields of a result that say where its message is. */
    private static ObjectNode place(Target group, boolean namesGroup) {
        boolean isDead = group.found().has("deadLettersOf");
        ObjectNode place = (ObjectNode) group.found().deepCopy();
        place.retain("api", "account", "region", "key", "group")
                .put("queue", group.field(isDead ? "groupName" : "name"));
        return namesGroup ? place.put("consumerGroup", group.field(isDead ? "deadLettersOf" : "groupName")) : place;
    }

    private Table table(List<JsonNode> shown) {
        String sent = "SENT (" + filters.zone.name() + ")";
        Table table = new Table("QUEUE", "GROUP", "API", "ACCOUNT", "REGION", "ID", "STATE", sent, "BODY");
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
                    filters.zone.cell(Instant.parse(message.path("sent").asString())),
                    body(message));
        }
        return table;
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
