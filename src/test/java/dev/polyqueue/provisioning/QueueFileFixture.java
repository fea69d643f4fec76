package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.cloudformation.CloudFormationConverter;
import dev.polyqueue.api.aws.lambda.provisioning.LambdaSection;
import dev.polyqueue.api.aws.sns.provisioning.SnsSection;
import dev.polyqueue.api.aws.sqs.elasticmq.ElasticMqConfiguration;
import dev.polyqueue.api.aws.sqs.provisioning.SqsSection;
import dev.polyqueue.api.mns.provisioning.MnsSection;
import dev.polyqueue.api.oci.provisioning.OciSection;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContextException;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import tools.jackson.databind.json.JsonMapper;

/** Reads queue files as the server does when it starts, but without starting one. */
final class QueueFileFixture {

    private QueueFileFixture() {}

    /** Reads the files. Throws the exception that would keep the server from starting. */
    static GenericApplicationContext read(String setting, String... more) {
        return read(new GenericApplicationContext(), setting, more);
    }

    private static GenericApplicationContext read(GenericApplicationContext context, String setting, String... more) {
        Map<String, Object> properties = Stream.concat(Stream.of("polyqueue.queues=" + setting), Stream.of(more))
                .map(property -> property.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        new QueueFiles(
                        List.of(
                                new SqsSection(),
                                new LambdaSection(),
                                new SnsSection(),
                                new OciSection(),
                                new MnsSection()),
                        new CloudFormationConverter(),
                        ElasticMqConfiguration.apply(context))
                .initialize(context);
        return context;
    }

    /** The mistakes in files, without the folder in front. */
    static List<String> mistakes(Path... files) {
        String setting = Stream.of(files).map(Path::toString).collect(Collectors.joining(","));
        try {
            read(setting).close();
            return List.of();
        } catch (InvalidSettingException refused) {
            return String.valueOf(refused.getMessage())
                    .lines()
                    .skip(1)
                    .map(line -> line.replace(files[0].getParent() + "/", ""))
                    .toList();
        }
    }

    /** @param marked one line, with {@code ^} before its only mistake */
    static void assertMistake(Path folder, String marked, String text) {
        assertThat(mistakes(file(folder, "q.yaml", marked.replace("^", ""))))
                .singleElement()
                .asString()
                .startsWith("q.yaml:1:" + (marked.indexOf('^') + 1) + ": ")
                .contains(text);
    }

    /** Applies a file to a running server, with the same checks and log lines as a start, but without a record. */
    static void apply(TestServer server, Path file) {
        DeclaredQueues queues = server.bean(DeclaredQueues.class);
        queues.applyLeaseFiles(Path.of(""), file.toString());
        queues.forgetLeaseFiles();
    }

    /** Does to a running server what a start with this setting does. */
    static void restart(TestServer server, String setting) {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.getEnvironment().merge(server.bean(ConfigurableEnvironment.class));
            // The server's view of its sources would hide the setting
            context.getEnvironment().getPropertySources().remove("configurationProperties");
            context.getBeanFactory().setParentBeanFactory(server.beans());
            read(context, setting).refresh();
        } catch (ApplicationContextException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }

    /** What a server's Server screen says about its queue files. */
    static List<String> problems(String url) {
        return JsonMapper.shared()
                .readTree(Http.get(url + "/_polyqueue/server").body())
                .get("problems")
                .valueStream()
                .filter(problem -> problem.get("about").asString().equals("queueFiles"))
                .map(problem -> problem.get("text").asString())
                .toList();
    }

    /** Writes a file into a folder. */
    static Path file(Path folder, String name, String text) {
        try {
            return Files.writeString(folder.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
