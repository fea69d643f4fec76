package dev.polyqueue.command;

import dev.polyqueue.command.FilterOptions.Filter;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The commands that show the server's preview, ask, and then start it. */
abstract class BulkCommand extends ServerCommand {

    @Parameters(paramLabel = QueueOptions.LABEL, description = QueueOptions.DESCRIPTION)
    String name = "";

    @Mixin
    FilterOptions filters = new FilterOptions();

    @Option(names = "--rate", paramLabel = "<number>", description = "The most messages per second. Default: no limit")
    @Nullable
    Integer rate;

    @Mixin
    ConfirmOptions confirmation = new ConfirmOptions();

    @Mixin
    QueueOptions queue = new QueueOptions();

    private final String action;
    private final Map<String, String> implied;

    BulkCommand(Terminal terminal, String action, Map<String, String> implied) {
        super(terminal);
        this.action = action;
        this.implied = implied;
    }

    Target target(ConsoleApi console) {
        return queue.toChange(queue.findGroup(console, name), name);
    }

    @Override
    final void run(ConsoleApi console) {
        terminal.interruption().explain("Nothing was changed.");
        Target target = target(console);
        Filter filter = filters.resolve(target::now, implied);
        JsonNode request = request().putPOJO("filter", filter.parameters());
        String id = console.preview(target, "tasks", request).path("id").asString();
        TaskClient task = new TaskClient(console, target, id, server, terminal);
        String path = target.path("/previews/tasks/" + ConsoleApi.encode(id), Map.of());
        boolean starts = false;
        try {
            task.await(task.show());
            JsonNode preview = console.get(path).body();
            checkReady(preview);
            long messages = preview.path("messages").asLong();
            server.say("Found " + Words.count(messages, "message") + " to " + action + " in " + target + filter.period()
                    + ".");
            starts = confirmation.confirm(this, preview, messages > 0);
        } finally {
            if (!starts) {
                discard(console, path);
            }
        }
        if (starts) {
            task.finish(task.start());
        }
    }

    ObjectNode request() {
        return JsonNodeFactory.instance.objectNode().put("action", action).put("perSecond", rate);
    }

    static void checkReady(JsonNode preview) {
        if (!preview.path("status").asString().equals("ready")) {
            throw new CommandException(
                    "Nothing was changed. " + preview.at("/warnings/0/text").asString());
        }
    }

    static void discard(ConsoleApi console, String preview) {
        try {
            console.change("DELETE", preview, null);
        } catch (CommandException _) {
            // It does nothing unless it is started, and the server deletes it after a day
        }
    }

    @Command(name = "delete", description = "Delete the matching messages, or all. Spares those in flight.")
    static final class Delete extends BulkCommand {

        Delete(Terminal terminal) {
            super(terminal, "delete", Map.of());
        }
    }

    @Command(name = "replay", description = "Send archived messages to their queue or consumer group again.")
    static final class Replay extends BulkCommand {

        @Option(names = "--skip-replayed", description = "Leave out the messages that have been replayed before")
        boolean skipsReplayed;

        Replay(Terminal terminal) {
            super(terminal, "replay", Map.of("state", "archived"));
        }

        @Override
        ObjectNode request() {
            return super.request().put("skipReplayed", skipsReplayed);
        }
    }

    @Command(name = "redrive", description = "Return a dead-letter queue's messages to where they came from.")
    static final class Redrive extends BulkCommand {

        Redrive(Terminal terminal) {
            super(terminal, "redrive", Map.of());
        }

        @Override
        Target target(ConsoleApi console) {
            Target target = queue.findToChange(console, name);
            List<JsonNode> places =
                    target.found().path("deadLetters").valueStream().toList();
            if (places.stream().noneMatch(target::is)) {
                throw new CommandException("Name a dead-letter queue. The dead letters of " + target + " are in "
                        + places.stream()
                                .map(place -> place.path("name").asString())
                                .collect(Collectors.joining(", ")));
            }
            return target;
        }
    }
}
