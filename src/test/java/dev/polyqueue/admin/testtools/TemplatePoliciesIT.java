package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sns.SnsClient;
import tools.jackson.databind.json.JsonMapper;

/** Without keys, a template's queue drops the messages that it would drop on AWS, and only those. */
class TemplatePoliciesIT {

    private static final String TEMPLATE = """
            Transform: AWS::Serverless-2016-10-31
            Parameters: {Unknown: {Type: String}}
            Conditions: {Never: !Equals [a, b]}
            Resources:
              News: {Type: AWS::SNS::Topic}
              Other: {Type: AWS::SNS::Topic}
              Orders: {Type: AWS::SQS::Queue}
              Dead: {Type: AWS::SQS::Queue}
              All:
                Type: AWS::SNS::Subscription
                Properties:
                  TopicArn: !Ref News
                  Protocol: sqs
                  Endpoint: !GetAtt Orders.Arn
                  RedrivePolicy: {deadLetterTargetArn: !GetAtt Dead.Arn}
            """;

    private static final String POLICY = """
              Policy:
                Type: AWS::SQS::QueuePolicy
                Properties:
                  Queues: [!Ref Orders]
                  PolicyDocument:
                    Statement:
                      - Effect: Allow
                        Principal: {Service: sns.amazonaws.com}
                        Action: sqs:SendMessage
                        Resource: '*'
                        Condition: {ArnLike: {aws:SourceArn: %s}}
            """;

    private TestServer server = TestServer.shared();
    private TestAccount tools = TestAccount.on(server);

    @AfterEach
    void deleteAccount() {
        tools.request("DELETE", "accounts/" + tools.number, "");
        tools.sqs.close();
    }

    @Test
    void aQueueWithoutAPolicyGetsNothingAndTheFailedCheckNamesTheStatement() {
        declareAndPublish(TEMPLATE);

        assertThat(tools.get("events?queue=Orders&type=sent&atLeast=1&wait=0s").toString())
                .contains("status=408", "the queue Orders has no policy", "sqs:SendMessage", "sns.amazonaws.com");
        assertThat(tools.receive("Orders")).isEmpty();
        assertThat(tools.receive("Dead")).isEmpty();
    }

    @Test
    void aResetKeepsTheEnforcement() {
        declareAndPublish(TEMPLATE);
        assertThat(tools.post("reset", "").status()).isEqualTo(200);

        publish("News");

        assertThat(tools.receive("Orders")).isEmpty();
    }

    @Test
    void aDeadLetterQueueThatAllowsTheTopicGetsTheRefusedMessage() {
        declareAndPublish(TEMPLATE + POLICY.formatted("!Ref News").replace("!Ref Orders", "!Ref Dead"));

        assertThat(tools.receive("Orders")).isEmpty();
        assertThat(tools.receive("Dead")).hasSize(1);
    }

    @Test
    void aPolicyForAnotherTopicGrantsNothing() {
        declareAndPublish(TEMPLATE + POLICY.formatted("!Ref Other"));

        assertThat(tools.receive("Orders")).isEmpty();
    }

    @Test
    void aPolicyWhoseConditionIsFalseGrantsNothing() {
        declareAndPublish(TEMPLATE + POLICY.formatted("!Ref News") + "    Condition: Never");

        assertThat(tools.receive("Orders")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "!Ref News",
                "!Ref Unknown",
                "!ImportValue topic",
                "!Sub 'arn:aws:sns:*:${AWS::AccountId}:${AWS::StackName}-*'"
            })
    void aPolicyThatAllowsTheTopicOrMayDoSoLetsItDeliver(String source) {
        declareAndPublish(TEMPLATE + POLICY.formatted(source));

        assertThat(tools.receive("Orders")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{Type: Custom::Grant}",
                "{Type: AWS::CloudFormation::Stack}",
                "{Type: AWS::SQS::QueuePolicy, Properties: {Queues: [!Ref Unknown], PolicyDocument: {}}}",
                "{Type: AWS::Serverless::Connector, Properties: {Source: {Id: News}, Destination: {Id: Orders}}}",
                "{Type: AWS::Serverless::Connector, Properties: {Source: {Arn: !Ref News}, Destination: {Id: Orders}}}"
            })
    void soDoesAnyResourceThatMayGrantIt(String resource) {
        declareAndPublish(TEMPLATE + "  Grant: " + resource);

        assertThat(tools.receive("Orders")).hasSize(1);
    }

    @Test
    void aPolicyCanAllowATopicFromAStackThatWasNotGiven() {
        String imported = "!ImportValue news";
        declareAndPublish(TEMPLATE.replace("!Ref News", imported) + POLICY.formatted(imported));

        publish("imported-news");

        assertThat(tools.receive("Orders")).hasSize(1);
    }

    @Test
    void aQueueWithTwoPoliciesIsNotChecked() {
        declareAndPublish(TEMPLATE
                + POLICY.formatted("!Ref News")
                + POLICY.formatted("!Ref Other").replace("  Policy:", "  Second:"));

        assertThat(tools.receive("Orders")).hasSize(1);
    }

    @Test
    void aQueueFileCanSubscribeATemplatesQueue() {
        declareAndPublish(TEMPLATE, "sns: {topics: [{name: own, subscriptions: [{queue: Orders}]}]}");
        assertThat(tools.receive("Orders")).isEmpty();

        publish("own");

        assertThat(tools.receive("Orders")).hasSize(1);
    }

    @Test
    void aLenientServerOnlyWarns() {
        tools.sqs.close();
        server = SharedServer.LIMITED.get();
        tools = TestAccount.on(server);

        declareAndPublish(TEMPLATE);

        assertThat(tools.receive("Orders")).hasSize(1);
        assertThat(tools.get("warnings").toString()).contains("AWS would not deliver messages from topic News");
    }

    private void declareAndPublish(String... texts) {
        List<Map<String, String>> files = IntStream.range(0, texts.length)
                .mapToObj(i -> Map.of("name", "file" + i + ".yaml", "text", texts[i]))
                .toList();
        String body = JsonMapper.shared().writeValueAsString(Map.of("files", files));
        Reply reply = tools.request("PUT", "accounts/" + tools.number, body);
        assertThat(reply.status()).as("%s", reply).isBetween(200, 204);
        publish("News");
    }

    private void publish(String topic) {
        try (SnsClient sns = Sns.client(server.url(), tools.number, "any", "us-east-1")) {
            sns.publish(message -> message.topicArn("arn:aws:sns:us-east-1:" + tools.number + ":" + topic)
                    .message("an order"));
        }
    }
}
