package dev.polyqueue.command;

import dev.polyqueue.admin.FileFormats;
import dev.polyqueue.api.aws.sqs.elasticmq.ElasticMqConfiguration;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.QueueFiles;
import dev.polyqueue.security.keys.KeysFile;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.context.support.GenericApplicationContext;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Checks files as a start on an empty database would. */
@Command(name = "validate", description = "Check queue files, templates and a keys file, without a database.")
final class ValidateCommand implements Runnable {

    private static final String KEYS_FILE = "polyqueue.keys-file";

    @Parameters(
            arity = "0..*",
            paramLabel = "<file>",
            description = "A queue file, template, cdk.out directory or keys file")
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
        boolean hasKeysOption = settings.given().stream().anyMatch(option -> option.startsWith("--" + KEYS_FILE + "="));
        if (files.isEmpty() && !hasKeysOption) {
            throw new ParameterException(settings.command.commandLine(), "Name the files to check");
        }
        if (files.stream().anyMatch(String::isBlank)) { // an unset shell variable must not pass as a valid file
            throw new ParameterException(settings.command.commandLine(), "A file's name is empty");
        }
        try (GenericApplicationContext context = settings.load()) {
            FileArguments.checkReadable(files);
            Set<String> keysFiles =
                    files.stream().filter(KeysFile::isOne).collect(Collectors.toCollection(LinkedHashSet::new));
            List<String> queueFiles =
                    files.stream().filter(file -> !keysFiles.contains(file)).toList();
            if (hasKeysOption) {
                keysFiles.add(context.getEnvironment().getRequiredProperty(KEYS_FILE));
            }
            List<String> errors = new ArrayList<>();
            collect(errors, () -> checkQueueFiles(queueFiles, context));
            for (String file : keysFiles) {
                collect(errors, () -> FileFormats.keysFile().check(file, context.getEnvironment()));
            }
            if (!errors.isEmpty()) {
                throw new CommandException(String.join(System.lineSeparator(), errors));
            }
            terminal.print("No errors in "
                    + Stream.concat(files.stream(), keysFiles.stream())
                            .distinct()
                            .collect(Collectors.joining(", ")));
        } catch (InvalidSettingException e) {
            throw new CommandException(describe(e), e);
        }
    }

    private static void collect(List<String> errors, Runnable check) {
        try {
            check.run();
        } catch (InvalidSettingException e) {
            errors.add(describe(e));
        }
    }

    private static String describe(InvalidSettingException error) {
        return error.sentence().replaceFirst("^polyqueue\\.(queues|keys-file): ", "");
    }

    private void checkQueueFiles(List<String> queueFiles, GenericApplicationContext context) {
        Consumer<String> warn = warning -> terminal.error("Warning: " + warning);
        QueueFiles.select(queueFiles, context.getEnvironment());
        Map<String, Value> elasticMq = ElasticMqConfiguration.apply(context, warn);
        settings.check(context.getEnvironment(), terminal);
        FileFormats.queueFiles(elasticMq).check(context, terminal::print, warn);
    }
}
