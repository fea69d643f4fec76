package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElasticMqFileTest {

    @TempDir
    private Path folder;

    private final List<String> notices = new ArrayList<>();
    private final Map<String, Object> settings = new HashMap<>();

    private Object read(String text) {
        Problems problems = new Problems();
        Value value = QueueFile.of(QueueFileFixture.file(folder, "e.conf", text).toString())
                .read(problems, notices::add, settings);
        assertThat(problems.lines()).isEmpty();
        assertThat(value).isNotNull();
        return value.plain();
    }

    private static Map<String, Object> queues(Object... queues) {
        return Map.of("sqs", Map.of("queues", List.of(queues)));
    }

    @Test
    void theDocumentedElasticMqFileIsUnderstood() {
        Object uploads = Map.of(
                "region",
                "eu-central-1",
                "account",
                "000000000000",
                "name",
                "uploads",
                "VisibilityTimeout",
                10L,
                "DelaySeconds",
                5L,
                "ReceiveMessageWaitTimeSeconds",
                0L,
                "deadLetterQueue",
                Map.of("name", "uploads-dead", "maxReceiveCount", "3"),
                "FifoQueue",
                false,
                "copyTo",
                "uploads-audit",
                "tags",
                Map.of("team", "shop"));
        Object dead = Map.of("region", "eu-central-1", "account", "000000000000", "name", "uploads-dead");
        Object audit = Map.of("region", "eu-central-1", "account", "000000000000", "name", "uploads-audit");
        Object invoices = Map.of(
                "region", "eu-central-1",
                "account", "000000000000",
                "name", "invoices.fifo",
                "FifoQueue", true,
                "ContentBasedDeduplication", true);

        assertThat(read(DocumentedExamples.elasticMq())).isEqualTo(queues(uploads, dead, audit, invoices));
        assertThat(notices)
                .containsExactly(folder.resolve("e.conf")
                        + ": only queues, account and region are read from this file. Ignored: node-address");
        assertThat(QueueFileFixture.mistakes(folder.resolve("e.conf"))).isEmpty();
    }

    /** ElasticMQ uses the region only in ARNs, so clients of any region find the queues. */
    @Test
    void theServerTakesRegionAndAccountFromTheElasticMqFile() {
        read("queues { a { } }");
        assertThat(settings).isEqualTo(Map.of("polyqueue.sqs.one-region", "true", "polyqueue.sqs.region", "elasticmq"));

        read("aws { region = eu-west-1, accountId = 123456789012 }");
        assertThat(settings)
                .isEqualTo(Map.of(
                        "polyqueue.sqs.one-region", "true",
                        "polyqueue.sqs.region", "eu-west-1",
                        "polyqueue.sqs.account", "123456789012"));
    }

    @Test
    void includesAndSubstitutionsWorkInElasticMqFiles() {
        QueueFileFixture.file(folder, "more.conf", "queues { included { delay = ${wait} } }\nwait = 2 minutes");
        assertThat(read("include \"more.conf\"\nqueues { own = ${queues.included} }"))
                .isEqualTo(queues(
                        Map.of("name", "included", "DelaySeconds", 120L), Map.of("name", "own", "DelaySeconds", 120L)));
        assertThat(notices).singleElement().asString().endsWith("Ignored: wait");
    }

    @Test
    void referencesToFifoDeadLetterQueuesGetTheFifoSuffix() {
        assertThat(read("""
                queues {
                  "a.fifo" { fifo = true, deadLettersQueue { name = b, maxReceiveCount = 1 } }
                  b { fifo = true }
                }
                """))
                .isEqualTo(queues(
                        Map.of(
                                "name",
                                "a.fifo",
                                "FifoQueue",
                                true,
                                "deadLetterQueue",
                                Map.of("name", "b.fifo", "maxReceiveCount", "1")),
                        Map.of("name", "b.fifo", "FifoQueue", true)));
    }

    @Test
    void copyToAndMoveToOfFifoQueuesGetTheFifoSuffix() {
        assertThat(read("""
                queues {
                  a { fifo = yes, copyTo = b, moveTo = "elsewhere" }
                  b { fifo = true, copyTo = "" }
                }
                """))
                .isEqualTo(queues(
                        Map.of(
                                "name", "a.fifo",
                                "FifoQueue", true,
                                "copyTo", "b.fifo",
                                "moveTo", "elsewhere.fifo"),
                        Map.of("name", "b.fifo", "FifoQueue", true, "copyTo", "")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            delay = 1500 ms                      | e.conf:2: delay must be whole seconds, such as 10 seconds, not 1500 ms
            delay = 30                           | e.conf:2: delay must be whole seconds, such as 10 seconds, not 30 (a number without a unit is in milliseconds)
            delay = 901 seconds                  | e.conf:2: delay must be a whole number of seconds from 0 to 900, not 901 seconds
            defaultVisibilityTimeout = 13 hours  | e.conf:2: defaultVisibilityTimeout must be a whole number of seconds from 0 to 43200, not 13 hours
            receiveMessageWait = 1 minute        | e.conf:2: receiveMessageWait must be a whole number of seconds from 0 to 20, not 1 minute
            delay = soon                         | e.conf:2: delay must be whole seconds, such as 10 seconds, not soon
            defaultVisibilityTimout = 1s         | e.conf:2: unknown key "defaultVisibilityTimout"; did you mean "defaultVisibilityTimeout"?
            fifo { }                             | e.conf:2: fifo must be true or false, not an object; if it is part of the queue's name, put the name in quotation marks
            contentBasedDeduplication = true     | e.conf:2: contentBasedDeduplication is only for FIFO queues; remove it, or add fifo = true
            copyTo = a                           | e.conf:2: copyTo must be another queue, not a itself
            copyTo { name = b }                  | e.conf:2: copyTo must be a text, not an object
            moveTo = b.fifo                      | e.conf:2: moveTo of a standard queue must be a standard queue, but b.fifo is a FIFO queue
            moveTo = f }, f { fifo = true        | e.conf:2: moveTo of a standard queue must be a standard queue, but f.fifo is a FIFO queue
            moveTo = b }, b { copyTo = a         | e.conf:2: copyTo and moveTo form a cycle: a -> b -> a
            deadLettersQueue = b                 | e.conf:2: deadLettersQueue must be an object in braces, not b
            deadLettersQueue { name = b }        | e.conf:2: deadLettersQueue requires the key maxReceiveCount
            deadLettersQueue { name = b, maxReceiveCount = 0 } | e.conf:2: deadLettersQueue: Invalid value for maxReceiveCount: 0
            deadLettersQueue { name = b, max = 1, maxReceiveCount = 1 } | e.conf:2: unknown key "max"; valid keys of deadLettersQueue are name, maxReceiveCount
            deadLettersQueue { name = {}, maxReceiveCount = 1 } | e.conf:2: name must be a text, not an object
            tags = [a]                           | e.conf:2: tags must be an object in braces, not a list
            tags { a = [b] }                     | e.conf:2: a must be a text, not a list
            delay = ${nothing}                   | e.conf:2: not valid HOCON: Could not resolve substitution to a value: ${nothing}
            delay = = 1                          | e.conf:2: not valid HOCON:
            """)
    void mistakesInElasticMqQueuesAreReportedWithTheirLine(String line, String mistake) {
        Path file = QueueFileFixture.file(folder, "e.conf", "queues { a {\n" + line + "\n} }");
        assertThat(QueueFileFixture.mistakes(file)).first().asString().startsWith(mistake);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            aws { region = "moon base" }, queues { a {} } | e.conf:1: region must consist of letters, digits and hyphens, not "moon base"
            aws { accountId = 42 }, queues { a {} }       | e.conf:1: accountId must be 12 digits, not "42"
            queues { "a.fifo" {} }                        | e.conf:1: only names of FIFO queues may end with .fifo; add fifo = true
            aws { regoin = x }                            | e.conf:1: unknown key "regoin"; did you mean "region"?
            aws = x                                       | e.conf:1: aws must be an object in braces, not x
            queues = x                                    | e.conf:1: queues must be an object in braces, not x
            queues { "a b" {} }                           | e.conf:1: the name "a b" must consist of at most 80 letters
            """)
    void mistakesOutsideOfElasticMqQueuesAreReportedWithTheirLine(String text, String mistake) {
        assertThat(QueueFileFixture.mistakes(QueueFileFixture.file(folder, "e.conf", text)))
                .singleElement()
                .asString()
                .startsWith(mistake);
    }
}
