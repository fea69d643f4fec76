package dev.polyqueue;

import dev.polyqueue.api.aws.sqs.elasticmq.ElasticMqConfiguration;
import dev.polyqueue.platform.log.PrintableLog;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.QueueFile;
import dev.polyqueue.provisioning.QueueFiles;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.context.support.GenericApplicationContext;

/** The command {@code validate}, which checks queue files and templates as a start does before it needs a database. */
final class ValidateCommand {

    private ValidateCommand() {}

    /** Returns the exit status: 0, 1 after a problem, or 2 for wrong arguments. */
    static int run(List<String> arguments) {
        List<String> files = CommandContext.files(arguments);
        // An unset shell variable must not pass as a valid file
        if (files.isEmpty() || files.stream().anyMatch(String::isBlank)) {
            System.err.println("Usage: java -jar polyqueue.jar validate <file>... [--<setting>=<value> ...]");
            return 2;
        }
        Consumer<String> warn = warning -> System.err.println("Warning: " + PrintableLog.escape(warning));
        try (GenericApplicationContext context = CommandContext.load(arguments)) {
            List<String> unreadable = files.stream()
                    .flatMap(file -> QueueFile.problemWithArgument(file).stream())
                    .toList();
            if (!unreadable.isEmpty()) {
                unreadable.forEach(problem -> System.err.println(PrintableLog.escape(problem)));
                return 1;
            }
            QueueFiles.select(files, context.getEnvironment());
            Map<String, Value> elasticMq = ElasticMqConfiguration.apply(context, warn);
            CommandContext.checkSettings(context.getEnvironment());
            StartSequence.queueFiles(elasticMq)
                    .check(context, summary -> System.out.println(PrintableLog.escape(summary)), warn);
        } catch (InvalidSettingException e) {
            System.err.println(QueueFiles.withoutSetting(e));
            return 1;
        }
        System.out.println("No errors in " + String.join(", ", files));
        return 0;
    }
}
