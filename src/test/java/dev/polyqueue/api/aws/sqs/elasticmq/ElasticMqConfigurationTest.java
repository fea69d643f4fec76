package dev.polyqueue.api.aws.sqs.elasticmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.api.aws.cloudformation.CloudFormationConverter;
import dev.polyqueue.api.aws.sqs.provisioning.SqsSection;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.QueueFiles;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The tables of {@code docs/guides/moving.md}, without a server. */
class ElasticMqConfigurationTest {

    @TempDir
    private Path folder;

    private final List<String> warnings = new ArrayList<>();
    private final Map<String, Object> systemProperties = new HashMap<>(Map.of("user.name", "ada"));
    private final MockEnvironment environment = new MockEnvironment() {
        @Override
        public Map<String, Object> getSystemProperties() {
            return systemProperties;
        }
    };

    /** Checks the queues as the server does when it starts, and returns them. */
    private JsonNode start() {
        GenericApplicationContext context = new GenericApplicationContext();
        context.setEnvironment(environment);
        Map<String, Value> converted = ElasticMqConfiguration.apply(context, warnings::add);
        new QueueFiles(List.of(new SqsSection()), new CloudFormationConverter(), converted).initialize(context);
        JsonNode files = JsonMapper.shared()
                .valueToTree(converted.values().stream().map(Value::plain).toList());
        return files.at("/0/sqs/queues");
    }

    private JsonNode start(String text) throws IOException {
        environment.setProperty("polyqueue.queues", file("e.conf", text));
        return start();
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private void assertWarns(String warning) {
        if (warning == null) {
            assertThat(warnings).isEmpty();
        } else {
            assertThat(warnings).singleElement().asString().contains("e.conf:2: ", warning);
        }
    }

    /** The value is at a JSON pointer into the list of queues, and empty if it is left out. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a { delay = 2 minutes }                    | /0/DelaySeconds | 120 |
            a { delay = null }                         | /0/DelaySeconds | |
            a { delay = 0 }                            | /0/DelaySeconds | 0 |
            a { delay = 5000 }                         | /0/DelaySeconds | 5 |
            a { delay = 30 }                           | /0/DelaySeconds | 0 | has no unit, so it is read as milliseconds
            a { delay = 1500 ms }                      | /0/DelaySeconds | 1 | 0 to 900; using 1 seconds
            a { delay = -3 s }                         | /0/DelaySeconds | 0 | 0 to 900; using 0 seconds
            a { delay = 1 hour }                       | /0/DelaySeconds | 900 | delay = 1 hour is not
            a { receiveMessageWait = 1 minute }        | /0/ReceiveMessageWaitTimeSeconds | 20 | 0 to 20
            a { defaultVisibilityTimeout = 1 day }     | /0/VisibilityTimeout | 43200 | 0 to 43200
            a { default-visibility-timeout = 1s }      | /0/VisibilityTimeout | | did you mean "defaultVisibilityTimeout"?
            a.b { }                                    | /0/name | a | unknown key "b"
            a { fifo = yes }                           | /0/name | a.fifo |
            "a.fifo" { fifo = true }                   | /0/name | a.fifo |
            "a.fifo" { }                               | /0/FifoQueue | true | does not set fifo = true
            a { fifo = on }, "a.fifo" { fifo = on }    | /1/name | | is declared twice
            a { contentBasedDeduplication = false }    | /0/ContentBasedDeduplication | |
            a { contentBasedDeduplication = true }     | /0/ContentBasedDeduplication | | a is not a FIFO queue
            a { fifo = on, contentBasedDeduplication = on } | /0/ContentBasedDeduplication | true |
            a { tags { n = 1, user = ${user.name} } }  | /0/tags/user | ada |
            a { tags { "aws:n" = 1, m = 2 } }          | /0/tags/m | 2 | the tag "aws:n" is ignored
            a { tags.port = ${node-address.port} }     | /0/tags/port | 9324 |
            a { deadLettersQueue { name = b, maxReceiveCount = 3 } } | /0/name | b | b, which is not declared
            a { deadLettersQueue { name = b, maxReceiveCount = 3 } } | /1/deadLetterQueue/name | b | creating it
            a { fifo = on, deadLettersQueue { name = b, maxReceiveCount = 3 } } | /0/name | b.fifo | creating it
            a { deadLettersQueue { name = b, maxReceiveCount = 0 } }, b {} | /0/deadLetterQueue/maxReceiveCount | 1 | using 1
            a { deadLettersQueue { name = b, maxReceiveCount = 1, x = 1 } }, b {} | /0/deadLetterQueue/name | b | unknown key "x"
            a { deadLettersQueue { name = "", maxReceiveCount = 1 } } | /0/deadLetterQueue/name | | is not a valid queue name
            a { fifo = on, deadLettersQueue { name = b, maxReceiveCount = 1 } }, b { fifo = on } | /0/deadLetterQueue/name | b.fifo |
            a { fifo = on, deadLettersQueue { name = b, maxReceiveCount = 1 } }, b {} | /0/deadLetterQueue/name | | must both be FIFO
            a { fifo = on, deadLettersQueue { name = a, maxReceiveCount = 1 } } | /0/deadLetterQueue/name | | would loop back
            a { copyTo = b }, b {}                     | /0/copyTo | b |
            a { copyTo = "" }                          | /0/copyTo | '' |
            a { moveTo = b }                           | /0/moveTo | | b is not declared
            a { moveTo = b }, b { fifo = true }        | /0/moveTo | | must both be FIFO
            a { fifo = on, moveTo = b }, b { fifo = on, copyTo = a } | /1/copyTo | | would loop back from a.fifo
            """)
    void queuesStartWithTheNearestValuesThatSqsAllows(String queues, String pointer, String value, String warning)
            throws IOException {
        JsonNode found = start("queues {\n" + queues + "\n}").at(pointer);
        assertThat(found.isMissingNode() ? null : found.asString()).isEqualTo(value);
        assertWarns(warning);
    }

    @Test
    void aQueueWhoseNameIsTooLongIsLeftOut() throws IOException {
        assertThat(start("queues {\n" + "n".repeat(81) + " {}, b {} }").findValuesAsString("name"))
                .containsExactly("b");
        assertWarns("longer than 80 characters");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            queues {}                                  | polyqueue.aws.one-region | true |
            queues {}                                  | polyqueue.aws.region | elasticmq |
            queues {}                                  | polyqueue.sqs.auto-create-queues | false |
            queues {}                                  | server.address | |
            auto-create-queues.enabled = true          | polyqueue.sqs.auto-create-queues | true |
            aws.region = eu-west-1                     | polyqueue.aws.region | eu-west-1 |
            aws.region = "moon base"                   | polyqueue.aws.region | elasticmq | aws.region must be
            aws.regoin = x                             | polyqueue.aws.region | elasticmq | did you mean "region"?
            aws.accountId = 000000000001               | polyqueue.aws.account | 000000000001 |
            aws.accountId = queue                      | polyqueue.aws.account | 000000000000 | must be 12 digits
            rest-sqs.bind-port = 4100                  | polyqueue.port | 4100 |
            rest-sqs.bind-hostname = "0.0.0.0"         | server.address | 0.0.0.0 |
            node-address.host = sqs                    | polyqueue.aws.public-base-url | http://sqs:9324/ |
            node-address { port = 1, context-path = a } | polyqueue.aws.public-base-url | http://localhost:1/a |
            node-address { protocol = https, host = h } | polyqueue.aws.public-base-url | https://h:9324/ |
            node-address.host = "*"                    | polyqueue.aws.public-base-url | |
            node-address.host = localhost              | polyqueue.aws.public-base-url | |
            node-address.host = "a b"                  | polyqueue.aws.public-base-url | | use the request's host
            node-address.port = 1, generate-node-address = true | polyqueue.aws.public-base-url | |
            rest-sqs.sqs-limits = relaxed              | polyqueue.port | 9324 | limits always apply
            rest-sqs.enabled = false                   | polyqueue.port | 9324 | SQS is always enabled
            rest-stats { enabled = false }             | polyqueue.port | 9324 | POLYQUEUE_CONSOLE
            rest-stats.bind-hostname = localhost       | server.address | | at the same address as SQS
            rest-stats.bind-port = 1                   | polyqueue.port | 9324 | POLYQUEUE_ADDITIONAL_PORTS
            queues-storage { enabled = true, path = q } | polyqueue.port | 9324 | data is not read
            messages-storage.enabled = true            | polyqueue.port | 9324 | data is not read
            messages-storage.prune-data-on-init = true | polyqueue.port | 9324 | survive a restart
            akka.http.server.request-timeout = 40 s    | polyqueue.port | 9324 | "akka" has no effect
            include required(classpath("application.conf")) | polyqueue.port | 9324 |
            include classpath("application")           | polyqueue.port | 9324 |
            """)
    void otherSectionsBecomeSettings(String text, String setting, String value, String warning) throws IOException {
        start("\n" + text);
        assertThat(environment.getProperty(setting)).isEqualTo(value);
        assertWarns(warning);
    }

    @Test
    void settingsOverrideTheFileAndAnotherPortDisablesItsAddress() throws IOException {
        environment.withProperty("polyqueue.port", "0").withProperty("polyqueue.aws.region", "us-east-2");
        start("aws.region = eu-west-1, node-address.host = sqs");
        assertThat(environment.getProperty("polyqueue.port")).isEqualTo("0");
        assertThat(environment.getProperty("polyqueue.aws.region")).isEqualTo("us-east-2");
        assertThat(environment.getProperty("polyqueue.aws.public-base-url")).isNull();
    }

    @Test
    void aFileThatIsNotUnicodeIsNamedEvenIfItIsIncluded() throws IOException {
        Files.writeString(folder.resolve("more.conf"), "queues.a.tags.owner = Zoë", StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> start("include \"more\"")).hasMessageContaining("more.conf is not valid UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void anIncludedFileInUtf16IsRefusedByName(String encoding) throws IOException {
        for (String text : List.of("queues.a.delay = 1s", "# all\r\nqueues { a {} }\r\n", "queues{a{}}")) {
            Files.writeString(folder.resolve("more.conf"), "\uFEFF" + text, Charset.forName(encoding));
            assertThatThrownBy(() -> start("include \"more\""))
                    .hasMessageContaining("more.conf is not valid UTF-8, which an included file must be");
        }
    }

    @Test
    void aMistakeIsReportedInTheFileThatHasIt() throws IOException {
        Files.createDirectory(folder.resolve("parts"));
        file("parts/more.conf", "include required(\"last.conf\")");
        file("parts/last.conf", "\nqueues.a.delay = soon");
        assertThatThrownBy(() -> start("include \"parts/more.conf\"")).hasMessageContaining("parts/last.conf:2: ");
        assertThatThrownBy(() -> start("include required(\"none.conf\")")).hasMessageContaining("none.conf");
        assertThatThrownBy(() -> start("include \"e.conf\"")).hasMessageContaining("cycle");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\"more.conf\"", "\"more\"", "required(\"more.conf\")", "\"%s/more\"", "file(\"%s/more.conf\")"})
    void includesAndSubstitutionsWorkInUtf16(String included) throws IOException {
        file("more.conf", "# für alle\nqueues.included.delay = ${wait}");
        String text = "\uFEFFinclude " + included.formatted(folder.toString().replace('\\', '/'))
                + "\r\ninclude \"absent\"\r\nwait = 2m\r\nqueues.own = ${queues.included}";
        Path file = Files.writeString(folder.resolve("E.CONF"), text, StandardCharsets.UTF_16LE);
        environment.setProperty("polyqueue.queues", file.toString());
        JsonNode queues = start();
        assertThat(queues.findValuesAsString("name")).containsExactlyInAnyOrder("included", "own");
        assertThat(queues.findValuesAsString("DelaySeconds")).containsExactly("120", "120");
    }

    @Test
    void configFileMayHaveAnyNameAndSystemPropertiesOverrideIt() throws IOException {
        systemProperties.put("config.file", file("sqs.config", "queues.a.delay = 1s, aws.region = one"));
        systemProperties.put("queues.a.delay", "2s");
        systemProperties.put("aws.region", "two");
        assertThat(start().at("/0/DelaySeconds").asString()).isEqualTo("2");
        assertThat(environment.getProperty("polyqueue.aws.region")).isEqualTo("two");
    }

    @Test
    void systemPropertiesNeedNoFileButThoseOfTheAwsSdkAreNotEnough() {
        systemProperties.put("aws.region", "two");
        start();
        assertThat(environment.containsProperty("polyqueue.aws.region")).isFalse();

        systemProperties.put("node-address.host", "*");
        start();
        assertThat(environment.getProperty("polyqueue.aws.region")).isEqualTo("two");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/opt/elasticmq.conf", "/opt/config/elasticmq.conf"})
    void onlyTheImagesFileMayBeMissing(String file) {
        systemProperties.put("config.file", file);
        start();
        assertThat(environment.getProperty("polyqueue.aws.one-region")).isEqualTo("true");

        systemProperties.put("config.file", "/none.conf");
        assertThatThrownBy(this::start).hasMessage("config.file is /none.conf, but there is no such file");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            queues.a.delay = soon                    | No number in duration value
            queues.a.delay = ${nothing}              | Could not resolve substitution
            queues.a.delay = = 1                     | Expecting a value
            queues { a.fifo { fifo = true } }        | put the name in quotation marks
            queues { "a b" {} }                      | a name can contain only letters
            queues.a.deadLettersQueue { name = b }   | maxReceiveCount
            queues.a.tags = [a]                      | has type LIST rather than OBJECT
            queues = x                               | has type STRING rather than OBJECT
            rest-sqs.bind-port = any                 | has type STRING rather than NUMBER
            """)
    void anErrorThatStopsElasticMqIsReportedWithItsLine(String text, String mistake) {
        assertThatThrownBy(() -> start("\n" + text))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContainingAll("e.conf:2: ", mistake);
    }

    @Test
    void warningsAreShortenedAndCapped() throws IOException {
        String queues = IntStream.range(0, 150)
                .mapToObj(n -> "q" + n + " { copyTo = ${queues.q0.tags.a} }\n")
                .collect(Collectors.joining());

        start("queues.q0.tags.a = " + "x".repeat(5_000) + "\nqueues {\n" + queues + "}");

        assertThat(warnings)
                .hasSize(101)
                .allMatch(line -> line.length() < 1_100 + folder.toString().length());
        assertThat(warnings.get(100)).endsWith("only the first 100 problems are listed");
    }
}
