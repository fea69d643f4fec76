package dev.polyqueue.command;

import picocli.CommandLine.Option;

/** The options of a command that counts before it changes messages. */
final class ConfirmOptions {

    @Option(
            names = {"-y", "--yes"},
            description = "Don't ask")
    boolean yes;

    @Option(names = "--dry-run", description = "Only count the messages")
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
}
