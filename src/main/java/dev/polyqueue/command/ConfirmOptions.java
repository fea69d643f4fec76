package dev.polyqueue.command;

import java.util.List;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The options of a command that says what it will do, and asks. */
final class ConfirmOptions {

    @Option(
            names = {"-y", "--yes"},
            description = "Don't ask")
    boolean yes;

    @Option(names = "--dry-run", description = "Only say what would happen")
    boolean dryRun;

    /**
     * Returns whether to go on, which a dry run does not.
     *
     * @throws CommandException if the user declines, or cannot be asked
     */
    boolean confirm(Terminal terminal, String question) {
        if (!dryRun && !yes) {
            terminal.confirm(question);
        }
        return !dryRun;
    }

    /** Like {@link #confirm(Terminal, String)}, after showing the server's preview. */
    boolean confirm(ServerCommand command, JsonNode preview, boolean asks) {
        for (String part : List.of("destinations", "left", "notes", "warnings")) {
            String label = part.equals("warnings") ? "Warning: " : "";
            preview.path(part).findValuesAsString("text").forEach(text -> command.server.say(label + text));
        }
        if (dryRun && command.server.json) {
            command.server.printJson(preview);
        }
        return asks ? confirm(command.terminal, preview.path("question").asString()) : !dryRun;
    }
}
