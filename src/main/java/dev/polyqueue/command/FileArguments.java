package dev.polyqueue.command;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.sqs.elasticmq.ElasticMqConfiguration;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.provisioning.QueueFile;
import dev.polyqueue.provisioning.QueueFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.support.GenericApplicationContext;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** The files and options that {@code plan} and {@code apply} send. */
final class FileArguments {

    static final String DESCRIPTION =
            "A queue file, template or cdk.out directory. To name one that cannot say its own name, write <name>=<file>";

    @Parameters(arity = "1..*", paramLabel = "<file>", description = DESCRIPTION)
    List<String> files = new ArrayList<>();

    @Option(
            names = {"--parameters", "--polyqueue.aws.template-parameters"},
            paramLabel = "<values>",
            description = "Templates' parameters, such as \"Stage=prod Retries=3\". Default:"
                    + " POLYQUEUE_AWS_TEMPLATE_PARAMETERS")
    @Nullable
    String parameters;

    /** The body of a request. */
    record Request(List<SentFile> files, Map<String, String> parameters) {}

    record SentFile(String path, @Nullable String name, String text) {}

    /** @throws CommandException if a file cannot be opened */
    static void checkReadable(List<String> files) {
        if (files.stream().anyMatch(String::isBlank)) { // an unset shell variable must not pass as a valid file
            throw new CommandException("A file's name is empty");
        }
        List<String> unreadable = files.stream()
                .flatMap(file -> QueueFile.problemWithArgument(file).stream())
                .toList();
        if (!unreadable.isEmpty()) {
            throw new CommandException(String.join("\n", unreadable));
        }
    }

    /** @throws CommandException if a file cannot be read */
    Request read(Terminal terminal) {
        try {
            checkReadable(files);
            List<QueueFile> all = files.stream()
                    .map(QueueFile::of)
                    .filter(file -> !file.isMissingOptional())
                    .toList();
            List<SentFile> sent = new ArrayList<>(elasticMq(all, terminal));
            Problems problems = new Problems();
            all.stream()
                    .filter(file -> !file.isElasticMq())
                    .forEach(file -> file.texts(problems)
                            .forEach(part -> sent.add(new SentFile(part.name(), file.givenName(), part.text()))));
            if (problems.count() > 0) {
                throw new CommandException(String.join("\n", problems.lines()));
            }
            return new Request(sent, parameterValues(terminal));
        } catch (InvalidSettingException e) {
            throw new CommandException(QueueFiles.withoutSetting(e), e);
        }
    }

    /** ElasticMQ's files are converted here, because they can include others. */
    private List<SentFile> elasticMq(List<QueueFile> all, Terminal terminal) {
        Optional<QueueFile> first = all.stream().filter(QueueFile::isElasticMq).findFirst();
        if (first.isEmpty()) {
            return List.of();
        }
        GenericApplicationContext context = new GenericApplicationContext();
        QueueFiles.select(files, context.getEnvironment());
        return ElasticMqConfiguration.apply(context, warning -> terminal.error("Warning: " + warning))
                .entrySet()
                .stream()
                .map(converted -> new SentFile(
                        converted.getKey(),
                        first.orElseThrow().givenName(),
                        JsonMapper.shared()
                                .writeValueAsString(converted.getValue().plain())))
                .toList();
    }

    private Map<String, String> parameterValues(Terminal terminal) {
        String text = Optional.ofNullable(parameters)
                .or(() -> terminal.variable("POLYQUEUE_AWS_TEMPLATE_PARAMETERS"))
                .orElse("");
        Map<String, String> values = AwsSettings.parseTemplateParameters(text);
        if (values.isEmpty() && !text.isBlank()) {
            throw new CommandException("The parameters must be like \"Stage=prod Retries=3\"");
        }
        return values;
    }
}
