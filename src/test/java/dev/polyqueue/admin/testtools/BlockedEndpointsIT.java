package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sns.SnsClient;
import tools.jackson.databind.json.JsonMapper;

/** A template's topic reaches no queue whose key it cannot use, and no function that does not allow it. */
class BlockedEndpointsIT {

    private static final String BASE = """
            Transform: [AWS::LanguageExtensions, AWS::Serverless-2016-10-31]
            Parameters: {Unknown: {Type: String}}
            Conditions: {Live: !Equals [a, a]}
            Resources:
              News:
                Type: AWS::SNS::Topic
                Connectors: {ToDead: {Properties: {Destination: {Id: Dead}, Permissions: [Write]}}}
              Dead: {Type: AWS::SQS::Queue, Properties: {}}
              All:
                Type: AWS::SNS::Subscription
                Properties:
                  TopicArn: !Ref News
                  RedrivePolicy: {deadLetterTargetArn: !GetAtt Dead.Arn}
            """;

    private static final String QUEUE = BASE + """
                  Protocol: sqs
                  Endpoint: !GetAtt Orders.Arn
              Orders: {Type: AWS::SQS::Queue, Properties: {%s}}
              ToOrders: {Type: AWS::Serverless::Connector, Properties: {Source: {Id: News}, Destination: {Id: Orders}}}
            """;

    private static final String MANAGED_KEY = "KmsMasterKeyId: alias/aws/sqs";

    private static final String FUNCTION = BASE + """
                  Protocol: lambda
                  Endpoint: !GetAtt Audit.Arn
              Audit: {Type: AWS::Lambda::Function}
            """;

    private static final String PERMISSION = """
              Allow:
                Type: AWS::Lambda::Permission
                Properties:
                  Action: lambda:InvokeFunction
                  FunctionName: !Ref Audit
                  Principal: sns.amazonaws.com
                  SourceArn: !Ref News
            """;

    private final FunctionEndpoint handler = new FunctionEndpoint();
    private TestServer server = TestServer.shared();
    private TestAccount tools = TestAccount.on(server);

    @AfterEach
    void deleteAccount() {
        tools.request("DELETE", "accounts/" + tools.number, "");
        tools.sqs.close();
        handler.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {MANAGED_KEY, "KmsMasterKeyId: !Sub 'arn:aws:kms:${AWS::Region}:${AWS::AccountId}:alias/aws/sqs'"
            })
    void aQueueWithTheManagedKeyGetsNothingAndTheFailedCheckSaysWhatToDo(String key) {
        assertThat(declare(QUEUE.formatted(key)).at("/warnings"))
                .singleElement()
                .asString()
                .contains("template.yaml:9:", "could not deliver", "SqsManagedSseEnabled");
        publish();

        assertThat(tools.get("events?queue=Orders&type=sent&atLeast=1&wait=0s").toString())
                .contains("status=408", "the queue Orders is encrypted with alias/aws/sqs", "SqsManagedSseEnabled");
        assertThat(tools.receive("Orders")).isEmpty();
        assertThat(tools.receive("Dead")).hasSize(1);
    }

    @Test
    void neitherDoesSuchADeadLetterQueueEvenIfThePoliciesAreUnknown() {
        declare(QUEUE.formatted(MANAGED_KEY).replace("Properties: {}", "Properties: {" + MANAGED_KEY + "}")
                + "  Grant: {Type: Custom::Grant}");
        publish();

        assertThat(tools.receive("Orders")).isEmpty();
        assertThat(tools.receive("Dead")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SqsManagedSseEnabled: true", "KmsMasterKeyId: alias/shop", "KmsMasterKeyId: !Ref Unknown"})
    void anyOtherEncryptionLetsTheTopicDeliver(String encryption) {
        assertThat(declare(QUEUE.formatted(encryption)).at("/warnings")).isEmpty();
        publish();

        assertThat(tools.receive("Orders")).hasSize(1);
    }

    @Test
    void aQueueGetsMessagesIfAMacroMayReplaceItsKey() {
        declare(QUEUE.formatted(MANAGED_KEY).replace("Transform: [", "Transform: [Keys, "));
        publish();

        assertThat(tools.receive("Orders")).hasSize(1);
    }

    @Test
    void aQueueGetsMessagesOnceItsKeyIsReplaced() {
        declare(QUEUE.formatted(MANAGED_KEY));
        tools.sqs.setQueueAttributes(
                queue -> queue.queueUrl("Orders").attributesWithStrings(Map.of("KmsMasterKeyId", "alias/shop")));
        publish();

        assertThat(tools.receive("Orders")).hasSize(1);
    }

    @Test
    void aQueueFileOnlyGetsAWarningForTheManagedKey() {
        declare("""
                sqs: {queues: [{name: Orders, KmsMasterKeyId: alias/aws/sqs}]}
                sns: {topics: [{name: News, subscriptions: [{queue: Orders}]}]}
                """);
        publish();

        assertThat(tools.receive("Orders")).hasSize(1);
        assertThat(tools.get("warnings").toString()).contains("AWS would not deliver", "alias/aws/sqs");
    }

    @Test
    void aFunctionIsNotInvokedUntilTheTemplateAllowsItsTopic() {
        assertThat(declare(FUNCTION).at("/warnings"))
                .singleElement()
                .asString()
                .contains("template.yaml:9:", "topic News", "function Audit", "AWS::Lambda::Permission");
        assertThat(tools.post("reset", "").status()).isEqualTo(200);
        attach();
        publish();

        assertThat(tools.beginReceive("Dead").join()).hasSize(1);
        assertThat(tools.get("events?topic=News&type=pushAbandoned&wait=60s").status())
                .isEqualTo(200);
        assertThat(tools.get("events?topic=News&type=pushed&atLeast=1&wait=0s").toString())
                .contains("status=408", "Audit does not allow the topic News", "Add an AWS::Lambda::Permission");
        assertThat(handler.invocations()).isEmpty();

        assertThat(declare(FUNCTION + PERMISSION).at("/warnings")).isEmpty();
        publish();
        assertThat(handler.awaitInvocations(1)).hasSize(1);
    }

    @Test
    void aMessageDoesNotWaitForAHandlerThatItCouldNotReach() {
        declare(FUNCTION + PERMISSION);
        declare(FUNCTION);
        publish();

        assertThat(tools.beginReceive("Dead").join()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{Type: Custom::Grant}",
                "{Type: AWS::Lambda::Permission, Properties: {FunctionName: !Ref Unknown, SourceArn: !Ref News}}",
                "{Type: AWS::Serverless::Connector, Properties: !If [Live, {Source: {Id: News}, Destination: {Id: Audit}}, {}]}"
            })
    void aFunctionIsInvokedIfAnythingMayGrantThePermission(String resource) {
        declare(FUNCTION + "  Grant: " + resource);
        attach();
        publish();

        assertThat(handler.awaitInvocations(1)).hasSize(1);
    }

    @Test
    void topicsThatShareTheirSubscriptionsTextAreJudgedSeparately() {
        declare("""
                Resources:
                  Audit: {Type: AWS::Lambda::Function}
                  Other:
                    Type: AWS::SNS::Topic
                    Properties: &shared {Subscription: [{Protocol: lambda, Endpoint: !GetAtt Audit.Arn}]}
                  News: {Type: AWS::SNS::Topic, Properties: *shared}
                """ + PERMISSION);
        attach();
        publish();

        assertThat(handler.awaitInvocations(1)).hasSize(1);
    }

    @Test
    void aLenientServerDeliversToBoth() {
        tools.sqs.close();
        server = SharedServer.LIMITED.get();
        tools = TestAccount.on(server);

        declare(QUEUE.formatted(MANAGED_KEY));
        publish();
        assertThat(tools.receive("Orders")).hasSize(1);

        declare(FUNCTION);
        attach();
        publish();
        assertThat(handler.awaitInvocations(1)).hasSize(1);
    }

    private Reply declare(String text) {
        Object files = List.of(Map.of("name", "template.yaml", "text", text));
        String body = JsonMapper.shared().writeValueAsString(Map.of("files", files));
        Reply reply = tools.request("PUT", "accounts/" + tools.number, body);
        assertThat(reply.status()).as("%s", reply).isEqualTo(200);
        return reply;
    }

    private void attach() {
        Reply reply = tools.post("queues/Audit/triggers", "{\"endpoint\":\"" + handler.url() + "\"}");
        assertThat(reply.status()).as("%s", reply).isBetween(200, 201);
    }

    private void publish() {
        try (SnsClient sns = Sns.client(server.url(), tools.number, "any", "us-east-1")) {
            sns.publish(message -> message.topicArn("arn:aws:sns:us-east-1:" + tools.number + ":News")
                    .message("an order"));
        }
    }
}
