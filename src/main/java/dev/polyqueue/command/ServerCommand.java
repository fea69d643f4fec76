package dev.polyqueue.command;

import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** A command that works with the queues of a running server. */
@Command(sortOptions = false, abbreviateSynopsis = true)
abstract class ServerCommand implements Runnable {

    @Mixin
    ServerOptions server;

    final Terminal terminal;

    ServerCommand(Terminal terminal) {
        this.terminal = terminal;
        this.server = new ServerOptions(terminal);
    }

    @Override
    public final void run() {
        try {
            run(new ConsoleApi(server.connect()));
        } catch (ServerClient.RefusedException refused) {
            // The requests consist of the options, which the server checks
            throw refused.status() == HttpURLConnection.HTTP_BAD_REQUEST && refused.hasCode("InvalidRequest")
                    ? new UsageException(refused.detail())
                    : refused;
        }
    }

    abstract void run(ConsoleApi console);

    /** Prints a list, as JSON or as a table. */
    final void print(List<? extends JsonNode> entries, Supplier<Table> table, String ifEmpty) {
        if (server.json) {
            server.printJson(JsonNodeFactory.instance.arrayNode().addAll(entries));
        } else if (entries.isEmpty()) {
            terminal.print(ifEmpty);
        } else {
            table.get().lines().forEach(terminal::print);
        }
    }

    /** Whether the entries of one API differ in a field, such as their account, so that it needs a column. */
    static boolean varies(List<? extends JsonNode> entries, String field) {
        Map<JsonNode, JsonNode> first = new HashMap<>();
        return entries.stream()
                .anyMatch(entry -> !first.computeIfAbsent(entry.path("api"), _ -> entry.path(field))
                        .equals(entry.path(field)));
    }
}
