package dev.polyqueue.command;

import dev.polyqueue.platform.spelling.Spelling;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses a command line and runs its command. */
@Command(name = "java -jar polyqueue.jar")
public final class Commands {

    /** All but the launcher's. */
    static final List<String> NAMES = List.of(
            "validate",
            "plan",
            "apply",
            "backup",
            "restore",
            "queues",
            "find",
            "dead-letters",
            "tasks",
            "erase",
            "redrive",
            "replay",
            "delete",
            "pause",
            "resume",
            "export",
            "import");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help")
    boolean help;

    private Commands() {}

    /**
     * Returns the exit status: 0, 1 after a failure, or 2 for wrong arguments.
     *
     * @param application the main class, beside which the settings are listed
     */
    public static int run(Class<?> application, List<String> arguments) {
        Terminal terminal = Terminal.ofProcess();
        try {
            return run(application, arguments, terminal);
        } finally {
            terminal.interruption().explain(null);
        }
    }

    static int run(Class<?> application, List<String> arguments, Terminal terminal) {
        try {
            arguments.forEach(argument -> terminal.requireDecoded("An argument", argument));
        } catch (CommandException undecoded) {
            terminal.error(String.valueOf(undecoded.getMessage()));
            return ExitCode.USAGE;
        }
        CommandLine line = new CommandLine(new Commands());
        // Inspecting a command's options is slow, so the others are added only to suggest one
        if (!arguments.isEmpty() && NAMES.contains(arguments.getFirst())) {
            line.addSubcommand(create(arguments.getFirst(), application, terminal));
        } else {
            NAMES.forEach(name -> line.addSubcommand(create(name, application, terminal)));
            LauncherCommand.addAllTo(line);
        }
        SettingOptions.allowIn(line);
        int status = line.setExpandAtFiles(false) // a file's name may begin with @
                .setOut(terminal.out())
                .setErr(terminal.err())
                .setParameterExceptionHandler((mistake, _) -> refuse(mistake, terminal))
                .setExecutionExceptionHandler((failure, _, _) -> {
                    if (!(failure instanceof CommandException)) {
                        throw failure;
                    }
                    String.valueOf(failure.getMessage()).lines().forEach(terminal::error);
                    return failure instanceof UsageException ? ExitCode.USAGE : ExitCode.SOFTWARE;
                })
                .execute(arguments.toArray(String[]::new));
        if (status == ExitCode.OK && terminal.out().checkError()) {
            terminal.error("The command has run, but cannot write to standard output.");
            return ExitCode.SOFTWARE;
        }
        return status;
    }

    private static Object create(String name, Class<?> application, Terminal terminal) {
        return switch (name) {
            case "validate" -> new ValidateCommand(new SettingOptions(application), terminal);
            case "plan" -> new PlanCommand(terminal);
            case "apply" -> new ApplyCommand(terminal);
            case "backup" -> new DatabaseCommand.Backup(new SettingOptions(application), terminal);
            case "restore" -> new DatabaseCommand.Restore(new SettingOptions(application), terminal);
            case "queues" -> new QueuesCommand(terminal);
            case "find" -> new FindCommand(terminal);
            case "dead-letters" -> new DeadLettersCommand(terminal);
            case "erase" -> new EraseCommand(terminal);
            case "tasks" -> new TasksCommand(terminal);
            case "redrive" -> new BulkCommand.Redrive(terminal);
            case "replay" -> new BulkCommand.Replay(terminal);
            case "delete" -> new BulkCommand.Delete(terminal);
            case "pause" -> new PauseCommand.Pause(terminal);
            case "resume" -> new PauseCommand.Resume(terminal);
            case "export" -> new ExportCommand(terminal);
            case "import" -> new ImportCommand(terminal);
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static int refuse(ParameterException mistake, Terminal terminal) {
        CommandSpec command = mistake.getCommandLine().getCommandSpec();
        String reason = String.valueOf(mistake.getMessage());
        if (mistake instanceof UnmatchedArgumentException unmatched) {
            reason = describe(unmatched.getUnmatched().getFirst(), command);
        }
        terminal.error(reason + (reason.endsWith("?") ? " See " : ". See ") + command.qualifiedName() + " --help");
        return command.exitCodeOnInvalidInput();
    }

    /** Leaves out an option's value, which may be a password. */
    private static String describe(String unknown, CommandSpec command) {
        boolean isOption = unknown.startsWith("-");
        if (!isOption && command.parent() != null) {
            return "Unexpected argument " + unknown;
        }
        String name = unknown.split("=", 2)[0];
        Set<String> known =
                isOption ? command.optionsMap().keySet() : command.subcommands().keySet();
        return (isOption ? "Unknown option " : "Unknown command ")
                + name
                + Spelling.suggestion(name, known.stream())
                        .map(meant -> ". Did you mean " + meant + "?")
                        .orElse("");
    }
}
