package dev.polyqueue.command;

import dev.polyqueue.command.FilterOptions.Filter;
import dev.polyqueue.engine.concurrent.Deadline;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

@Command(
        name = "erase",
        description = "Remove what find finds, with its replays, from all queues, archives and the history.")
final class EraseCommand extends ServerCommand {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final String REPEAT = "To see whether a match remains, run this command again.";

    @Parameters(
            arity = "0..1",
            paramLabel = QueueOptions.LABEL,
            description = "The queue. Default: all, in all accounts")
    @Nullable
    String name;

    @Mixin
    FilterOptions filters = new FilterOptions();

    @Mixin
    ConfirmOptions confirmation = new ConfirmOptions();

    @Mixin
    QueueOptions queue = new QueueOptions();

    EraseCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    void run(ConsoleApi console) {
        terminal.interruption().explain("Nothing was changed.");
        queue.checkNamed(name);
        Target target = name == null ? null : queue.findToChange(console, name);
        Filter filter =
                filters.resolve(() -> target == null ? console.get("/clocks").date() : target.now(), Map.of());
        JsonNode request = JsonNodeFactory.instance.objectNode().putPOJO("filter", filter.parameters());
        String id = console.preview(
                        ConsoleApi.path("/previews/erasures", target == null ? queue.query() : target.scope()), request)
                .path("id")
                .asString();
        String path = "/erasures/" + ConsoleApi.encode(id);
        boolean starts = false;
        try {
            starts = ask(console, "/previews" + path, filter);
        } finally {
            if (!starts) {
                BulkCommand.discard(console, "/previews" + path);
            }
        }
        if (starts) {
            erase(console, path, request);
        }
    }

    /** Even without a match, the server has leftovers to remove, such as purged messages. */
    private boolean ask(ConsoleApi console, String path, Filter filter) {
        JsonNode preview = await(console, path, "counting", "Counting");
        BulkCommand.checkReady(preview);
        server.say("Found " + Words.count(preview.path("messages").asLong(), "message") + " to erase" + filter.period()
                + ".");
        return confirmation.confirm(
                this, preview, !preview.findValuesAsString("kind").contains("nothing"));
    }

    private void erase(ConsoleApi console, String path, JsonNode request) {
        terminal.interruption().explain("The erasure goes on, if it has started. " + REPEAT);
        JsonNode result;
        try {
            console.change("POST", path + "/start", request);
            result = await(console, path, "running", "Erasing");
        } catch (CommandException lost) {
            throw new CommandException(lost.getMessage() + "\n" + REPEAT, lost);
        }
        terminal.interruption().explain(null);
        if (server.json) {
            server.printJson(result);
        }
        if (!result.path("status").asString().equals("completed")) {
            throw new CommandException(result.path("text").asString());
        }
        server.say(result.path("text").asString());
    }

    /** The server reports a failure if the work makes no progress. */
    private JsonNode await(ConsoleApi console, String path, String status, String doing) {
        try (ProgressLine progress = new ProgressLine(terminal)) {
            JsonNode state = console.get(path).body();
            while (state.path("status").asString().equals(status)) {
                progress.show(doing);
                Deadline.after(POLL_INTERVAL).await();
                state = console.get(path).body();
            }
            return state;
        }
    }
}
