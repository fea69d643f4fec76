package dev.polyqueue.command;

import dev.polyqueue.launcher.Launcher;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Gives the {@link Launcher}'s commands their help. Every test run waits for {@code lease}, so the main class runs them
 * directly if there is nothing to parse.
 */
final class LauncherCommand {

    private LauncherCommand() {}

    static void addAllTo(CommandLine line) {
        add(line, "lease", "Reserve a test server and print its URL until stdin closes.");
        add(line, "status", "List the kept test servers.");
        add(line, "stop", "Stop and delete the kept test servers.");
        add(line, "prepare", "Fill the cache that speeds up the start of test servers, for CI to save.");
    }

    private static void add(CommandLine line, String name, String description) {
        Callable<Integer> run = () -> Launcher.run(name);
        CommandSpec command = CommandSpec.wrapWithoutInspection(run);
        command.usageMessage().description(description);
        line.addSubcommand(name, command);
    }
}
