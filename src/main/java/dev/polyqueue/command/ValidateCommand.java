package dev.polyqueue.command;

import dev.polyqueue.admin.FileFormats;
import dev.polyqueue.api.aws.sqs.elasticmq.ElasticMqConfiguration;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.QueueFile;
import dev.polyqueue.provisioning.QueueFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.context.support.GenericApplicationContext;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Checks queue files and templates as a start does before it needs a database. */
@Command(name = "validate", description = "Check queue files and templates, without a database.")
final class ValidateCommand implements Runnable {

    @Parameters(arity = "1..*", paramLabel = "<file>", description = "A queue file, template or cdk.out directory")
    List<String> files = new ArrayList<>();

    @Mixin
    SettingOptions settings;

    private final Terminal terminal;

    ValidateCommand(SettingOptions settings, Terminal terminal) {
        this.settings = settings;
        this.terminal = terminal;
    }

    @Override
    public void run() {
        if (files.stream().anyMatch(String::isBlank)) { // an unset shell variable must not pass as a valid file
            throw new ParameterException(settings.command.commandLine(), "A file's name is empty");
        }
        Consumer<String> warn = warning -> terminal.error("Warning: " + warning);
        try (GenericApplicationContext context = settings.load()) {
            List<String> unreadable = files.stream()
                    .flatMap(file -> QueueFile.problemWithArgument(file).stream())
                    .toList();
            if (!unreadable.isEmpty()) {
                throw new CommandException(String.join("\n", unreadable));
            }
            QueueFiles.select(files, context.getEnvironment());
            Map<String, Value> elasticMq = ElasticMqConfiguration.apply(context, warn);
            settings.check(context.getEnvironment(), terminal);
            FileFormats.queueFiles(elasticMq).check(context, terminal::print, warn);
        } catch (InvalidSettingException e) {
            throw new CommandException(QueueFiles.withoutSetting(e), e);
        }
        terminal.print("No errors in " + String.join(", ", files));
    }
}
