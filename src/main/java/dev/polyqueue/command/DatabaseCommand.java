package dev.polyqueue.command;

import dev.polyqueue.platform.backup.BackupException;
import dev.polyqueue.platform.backup.Progress;
import dev.polyqueue.platform.database.DatabaseCommands;
import dev.polyqueue.platform.settings.InvalidSettingException;
import java.nio.file.Path;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands {@code backup} and {@code restore}. */
abstract class DatabaseCommand implements Runnable {

    @Parameters(paramLabel = "<file>", description = "The backup")
    Path file = Path.of("");

    @Mixin
    SettingOptions settings;

    private final Terminal terminal;
    private final String failed;

    private DatabaseCommand(SettingOptions settings, Terminal terminal, String failed) {
        this.settings = settings;
        this.terminal = terminal;
        this.failed = failed;
    }

    /** Returns what it has done. */
    abstract String transfer(DatabaseCommands database, Progress progress);

    @Override
    public void run() {
        try (DatabaseCommands database = new DatabaseCommands(environment())) {
            SpringApplication.getShutdownHandlers().add(database::close); // for Ctrl-C
            String result;
            try (Progress progress = new Progress(terminal.progress())) {
                result = transfer(database, progress);
            }
            result.lines().forEach(terminal::print);
        } catch (InvalidSettingException e) {
            throw new CommandException(failed + e.sentence(), e);
        } catch (BackupException e) {
            throw new CommandException(failed + e.getMessage(), e);
        }
    }

    private ConfigurableEnvironment environment() {
        ConfigurableEnvironment environment = settings.load().getEnvironment();
        settings.check(environment, terminal);
        return environment;
    }

    @Command(name = "backup", description = "Save all queues and messages, even while the server runs.")
    static final class Backup extends DatabaseCommand {

        Backup(SettingOptions settings, Terminal terminal) {
            super(settings, terminal, "Cannot back up. ");
        }

        @Override
        String transfer(DatabaseCommands database, Progress progress) {
            return database.backup(file, progress);
        }
    }

    @Command(name = "restore", description = "Load a backup into an empty database or data directory.")
    static final class Restore extends DatabaseCommand {

        Restore(SettingOptions settings, Terminal terminal) {
            super(settings, terminal, "Cannot restore. ");
        }

        @Override
        String transfer(DatabaseCommands database, Progress progress) {
            return database.restore(file, progress);
        }
    }
}
