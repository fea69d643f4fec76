package dev.polyqueue;

import dev.polyqueue.platform.backup.BackupException;
import dev.polyqueue.platform.backup.Progress;
import dev.polyqueue.platform.database.DatabaseCommands;
import dev.polyqueue.platform.settings.InvalidSettingException;
import java.io.Console;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** The commands {@code backup} and {@code restore}. They read the server's settings, but create none of its beans. */
final class BackupCommand {

    private BackupCommand() {}

    /** Returns the exit status: 0, 1 after a failure, or 2 for wrong arguments. */
    static int run(String command, List<String> arguments) {
        List<String> files = CommandContext.files(arguments);
        if (files.size() != 1) {
            System.err.println("Usage: java -jar polyqueue.jar " + command + " <file> [--<setting>=<value> ...]");
            return 2;
        }
        boolean isBackup = command.equals("backup");
        String failed = isBackup ? "Cannot back up. " : "Cannot restore. ";
        try (DatabaseCommands database = new DatabaseCommands(settings(arguments))) {
            SpringApplication.getShutdownHandlers().add(database::close); // for Ctrl-C
            Path file = Path.of(files.get(0));
            String result;
            try (Progress progress = new Progress(terminal())) {
                result = isBackup ? database.backup(file, progress) : database.restore(file, progress);
            }
            System.out.println(result);
            return 0;
        } catch (InvalidSettingException e) {
            System.err.println(failed + e.sentence());
        } catch (BackupException | InvalidPathException e) {
            System.err.println(failed + e.getMessage());
        }
        return 1;
    }

    private static Environment settings(List<String> arguments) {
        ConfigurableEnvironment environment = CommandContext.load(arguments).getEnvironment();
        CommandContext.checkSettings(environment);
        return environment;
    }

    @SuppressWarnings("SystemConsoleNull") // Java 25 has no console unless there is a terminal
    private static PrintWriter terminal() {
        Console console = System.console();
        return console == null ? new PrintWriter(Writer.nullWriter()) : console.writer();
    }
}
