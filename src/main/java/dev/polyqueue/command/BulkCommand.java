package dev.polyqueue.command;

import dev.polyqueue.command.FilterOptions.Filter;
import java.util.List;
import java.util.Locale;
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

/** The commands that count the matching messages, ask, and then have a task on the server change exactly those. */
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
        TaskState created = create(console, target, filter);
        TaskClient task = new TaskClient(console, target, created.id(), server, terminal);
        TaskState counted = task.await(created);
        if (counted.json().has("failure")) {
            throw new CommandException(
                    "Nothing was changed. " + counted.json().path("failure").asString() + ".");
        }
        if (!counted.is("selected")) {
            throw new CommandException("Nothing was changed. The count "
                    + (counted.is("failed") ? "has failed" : "was stopped") + " on the server, so try again.");
        }
        server.say("Found " + Words.count(counted.remaining(), "message") + " to " + action + " in "
                + (counted.json().path("archived").asBoolean() ? "the archive of " : "") + target + filter.period()
                + ".");
        if (counted.skipped() > 0) {
            server.say("Not counting " + counted.skipped() + " to skip: " + counted.reasonToSkip() + ".");
        }
        if (action.equals("replay")
                && counted.count("selected") == 0
                && !filter.parameters().containsKey("outcome")) {
            server.say("To replay messages that an operator has deleted, add --where outcome=removed.");
        }
        if (confirm(task, counted)) {
            task.finish(task.start());
        } else if (server.json) {
            server.printJson(counted.json());
        }
    }

    private TaskState create(ConsoleApi console, Target target, Filter filter) {
        ObjectNode request = JsonNodeFactory.instance.objectNode().put("action", action);
        request.put("start", false).put("perSecond", rate);
        try {
            return new TaskState(console.change("POST", target.path("/tasks", filter.parameters()), request));
        } catch (ConsoleApi.OutcomeUnknownException lost) { // a task that is never started does nothing
            throw new CommandException(lost.reason() + "\nNothing was changed.", lost);
        }
    }

    /** Returns whether to start the task, and discards it otherwise. */
    private boolean confirm(TaskClient task, TaskState counted) {
        boolean starts = false;
        try {
            String question = action.substring(0, 1).toUpperCase(Locale.ROOT) + action.substring(1) + " "
                    + Words.count(counted.remaining(), "message") + "?";
            starts = counted.remaining() == 0 ? !confirmation.dryRun : confirmation.confirm(terminal, question);
            return starts;
        } finally {
            if (!starts) {
                discard(task);
            }
        }
    }

    private static void discard(TaskClient task) {
        try {
            task.stop();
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

        Replay(Terminal terminal) {
            super(terminal, "replay", Map.of("state", "archived"));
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
