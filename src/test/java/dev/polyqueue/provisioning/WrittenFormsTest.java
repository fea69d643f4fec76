package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.provisioning.ApiSection.Declarations;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.GenericApplicationContext;

/** A file declares the same, however its author has saved or typed it. */
class WrittenFormsTest {

    private static final String POLICY = """
            {name: a, Policy: {Statement: [{Effect: Allow, Action: "%s", Principal: {AWS: [%%s]}, Resource: "*",
              Condition: {StringEquals: {"aws:SourceAccount": %%s}}}]}}""";

    @TempDir
    private Path folder;

    private List<String> declared(String text) {
        return declared(QueueFileFixture.file(folder, "q.yaml", text));
    }

    private static List<String> declared(Path file, String... settings) {
        try (GenericApplicationContext context = QueueFileFixture.read(file.toString(), settings)) {
            return context
                    .getBeanFactory()
                    .getBean(DeclaredQueues.class)
                    .ofServer(AccountMapping.AS_DECLARED)
                    .declarations()
                    .stream()
                    .flatMap(Declarations::objects)
                    .map(object -> object.title() + " " + DeclaredValues.digest(object.values()))
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkNamesTheEncoding(String encoding) throws IOException {
        String text = "sqs:\n  queues:\n    - {name: a, tags: {owner: Zoë}}\n";
        Path saved = Files.writeString(
                folder.resolve("saved.yaml"), "\uFEFF" + text.replace("\n", "\r\n"), Charset.forName(encoding));
        assertThat(declared(saved)).hasSize(1).isEqualTo(declared(text));
    }

    @ParameterizedTest
    @CsvSource({"sqs, queues, sqs:SendMessage", "sns, topics, sns:Publish"})
    void anAccountInAPolicyNeedsNoQuotes(String api, String list, String action) {
        String file = api + ": {" + list + ": [" + POLICY.formatted(action) + "]}";
        assertThat(declared(file.formatted("012345678901, 000000000000, 123456789012", "012345678901")))
                .isEqualTo(declared(file.formatted("'012345678901', '000000000000', '123456789012'", "'012345678901'")))
                .isNotEqualTo(
                        declared(file.formatted("'012345678901', '000000000000', '123456789012'", "12345678901")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "visibilityInSeconds: '45', retentionInSeconds: '600'",
                "queueType: FIFO, fifoConfig: {deduplicationWindowSeconds: '60', maxInflightPerChannel: '1'}",
                "capabilities: [{type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: 'false',"
                        + " primaryConsumerGroupDeadLetterQueueDeliveryCount: '3'}],"
                        + " consumerGroups: [{displayName: g, isEnabled: 'false', deadLetterQueueDeliveryCount: '2'}]"
            })
    void ociTakesNumbersAndFlagsInQuotes(String settings) {
        String file = "oci: {queues: [{displayName: \"45\", compartmentId: c, " + settings + "}]}";
        assertThat(declared(file)).isNotEmpty().isEqualTo(declared(file.replace("'", "")));
    }

    @Test
    void aTemplateHasTheFlagsAndNumbersOfYaml11() {
        String template = """
                Transform: AWS::Serverless-2016-10-31
                Parameters:
                  Fifo: {Type: String, Default: %1$s}
                  Name: {Type: String, Default: named}
                Conditions:
                  IsFifo: !Equals [!Ref Fifo, true]
                Resources:
                  Dead:
                    Type: AWS::SQS::Queue
                    Condition: IsFifo
                    Properties: {FifoQueue: !Ref Fifo, MessageRetentionPeriod: %3$s, ContentBasedDeduplication: %2$s}
                  Live:
                    Type: AWS::SQS::Queue
                    Properties:
                      FifoQueue: %1$s
                      RedrivePolicy: {deadLetterTargetArn: !GetAtt Dead.Arn, maxReceiveCount: %4$s}
                  Named:
                    Type: AWS::SQS::Queue
                    Properties:
                      QueueName:
                        Fn::Sub: ${Name}
                  Worker:
                    Type: AWS::Serverless::Function
                    Properties:
                      Timeout: %4$s
                      Events:
                        In: {Type: SQS, Properties: {Queue: !GetAtt Named.Arn, Enabled: %2$s}}
                """;
        assertThat(declared(template.formatted("yes", "Off", "1_209_600", "1_0")))
                .isEqualTo(declared(template.formatted("true", "false", "1209600", "10")))
                .anyMatch(object -> object.contains("Dead.fifo"))
                .anyMatch(object -> object.contains("queue named"));
    }

    @Test
    void aTemplateKeepsTheSameWordsInNamesAndTexts() {
        String template = """
                Conditions:
                  On: !Equals ['yes', "yes"]
                Resources:
                  Q:
                    Type: AWS::SQS::Queue
                    Condition: 'On'
                    Properties: {QueueName: '2024_01', Tags: [{Key: country, Value: 'NO'}]}
                  T: {Type: AWS::SNS::Topic, Properties: {TopicName: 'off', DisplayName: 'on'}}
                  S:
                    Type: AWS::SNS::Subscription
                    Properties: {TopicArn: !Ref T, Protocol: sqs, Endpoint: !GetAtt Q.Arn, FilterPolicy: {a: ['no']}}
                """;
        assertThat(declared(template.replace("'", ""))).hasSize(3).isEqualTo(declared(template));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {month: [01, 02]}                     | {"month": [1, 2]}
            {a: [{numeric: [">=", 07]}]}          | {"a": [{"numeric": [">=", 7]}]}
            {a: [{numeric: [">", -1_0, <, 1_0]}]} | {"a": [{"numeric": [">", -10, "<", 10]}]}
            {a: [{exists: no}]}                   | {"a": [{"exists": false}]}
            {exists: [no], numeric: [1_0]}        | {"exists": ["no"], "numeric": ["1_0"]}
            """)
    void aTemplatesFilterMeansTheSameAsItsJson(String filter, String json) {
        String template = """
                Resources:
                  Q: {Type: AWS::SQS::Queue}
                  T: {Type: AWS::SNS::Topic}
                  S:
                    Type: AWS::SNS::Subscription
                    Properties: {TopicArn: !Ref T, Protocol: sqs, Endpoint: !GetAtt Q.Arn, FilterPolicy: %s}
                """;
        assertThat(declared(template.formatted(filter))).hasSize(3).isEqualTo(declared(template.formatted(json)));
    }

    @ParameterizedTest
    @CsvSource({"yes, yes, Q.fifo", "true, yes, Q.fifo", "no, no, Q", "false, no, Q"})
    void aSuppliedParameterMeansTheSameAsADefault(String supplied, String sameDefault, String queue) {
        String template = """
                Parameters:
                  Fifo: {Type: String, Default: %s, AllowedValues: [yes, no]}
                Resources:
                  Q: {Type: AWS::SQS::Queue, Properties: {FifoQueue: !Ref Fifo}}
                """;
        Path file = QueueFileFixture.file(folder, "supplied.yaml", template.formatted("no"));
        assertThat(declared(file, "polyqueue.aws.template-parameters=Fifo=" + supplied))
                .isEqualTo(declared(template.formatted(sameDefault)))
                .singleElement()
                .asString()
                .contains("queue " + queue + " ");
    }

    @Test
    void aWordInQuotesIsNoFlag() {
        Path file = QueueFileFixture.file(
                folder, "q.yaml", "Resources: {Q: {Type: AWS::SQS::Queue, Properties: {FifoQueue: 'yes'}}}");
        assertThat(QueueFileFixture.mistakes(file))
                .singleElement()
                .asString()
                .endsWith("FifoQueue must be true or false, not \"yes\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"café.fifo", "\u201corders.fifo\u201d", "orders.fifo\u00a0"})
    void aNameWithOtherCharactersIsRefusedForThatReason(String name) {
        String queue = "{Type: AWS::SQS::Queue, Properties: {FifoQueue: true, QueueName: " + name + "}}";
        assertThat(QueueFileFixture.mistakes(QueueFileFixture.file(folder, "q.yaml", "Resources: {Q: " + queue + "}")))
                .singleElement()
                .asString()
                .contains("must be ASCII");
    }
}
