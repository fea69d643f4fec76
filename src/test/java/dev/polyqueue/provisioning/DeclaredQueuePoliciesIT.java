package dev.polyqueue.provisioning;

import static dev.polyqueue.provisioning.QueueFileFixture.file;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** Which queues need a policy for their topic on a server with keys. */
class DeclaredQueuePoliciesIT {

    private static final String FILE = """
            sqs: {queues: [{name: NAME}, {name: NAME-dead}]}
            sns: {topics: [{name: NAME, subscriptions: [{queue: NAME, deadLetterQueue: NAME-dead}]}]}
            """;

    private final TestServer server = SharedServer.WITH_RIGHTS.get();
    private final SnsClient sns = Sns.client(server.url(), "OWNER", "secret", "us-east-1");
    private final SqsClient sqs = SdkClients.sqs(server.url(), "OWNER", "us-east-1");
    private final String name = "declared-" + Sns.newName();
    private final String topic = "arn:aws:sns:us-east-1:000000000000:" + name;

    @TempDir
    Path folder;

    @AfterEach
    void deleteEverything() {
        sns.deleteTopic(request -> request.topicArn(topic));
        sqs.listQueues(request -> request.queueNamePrefix(name)).queueUrls().stream()
                .filter(url -> url.matches(".*/" + name + "(-[a-z]+)?"))
                .forEach(url -> sqs.deleteQueue(request -> request.queueUrl(url)));
        sns.close();
        sqs.close();
    }

    @Test
    void aFilesOwnQueueNeedsNoPolicy() {
        declare(FILE);

        assertThat(afterAPublish(name)).hasSize(1);
    }

    @Test
    void aDenyStillAppliesAndTheFilesOwnDeadLetterQueueNeedsNoPolicy() {
        declare(FILE);
        setPolicy("Deny", "sns.amazonaws.com");

        assertThat(afterAPublish(name)).isEmpty();
        assertThat(receive(name + "-dead")).hasSize(1);
    }

    @Test
    void anExistingSubscriptionIsExemptOnceAFileDeclaresBothEnds() {
        String subscription = subscribeThroughTheApi();
        assertThat(afterAPublish(name)).isEmpty();

        declare("sqs: {queues: [{name: NAME}]}\nsns: {topics: [{name: NAME, subscriptions: [{queue: NAME}]}]}");

        assertThat(afterAPublish(name)).hasSize(1);
        assertThat(subscription()).isEqualTo(subscription);
    }

    @Test
    void anotherApplicationsQueueNeedsAPolicy() {
        declare(FILE.replace("queues:", "externalQueues:"));

        assertThat(afterAPublish(name)).isEmpty();
        assertThat(receive(name + "-dead")).isEmpty();
    }

    @Test
    void aTemplatesQueueNeedsAPolicy() {
        declare("""
                Resources:
                  Q: {Type: AWS::SQS::Queue, Properties: {QueueName: NAME}}
                  T:
                    Type: AWS::SNS::Topic
                    Properties: {TopicName: NAME, Subscription: [{Protocol: sqs, Endpoint: !GetAtt Q.Arn}]}
                """);

        assertThat(afterAPublish(name)).isEmpty();
    }

    @Test
    void aCallerCanNeitherReadNorSetNorRecreateTheExemption() {
        declare(FILE);
        String subscription = subscription();
        assertThat(sns.getSubscriptionAttributes(request -> request.subscriptionArn(subscription))
                        .attributes())
                .doesNotContainKey("TrustedQueues");
        Sns.assertInvalid("AttributeName", () -> set(subscription, "TrustedQueues", arn(name)));

        sns.unsubscribe(request -> request.subscriptionArn(subscription));
        Sns.assertInvalid("Attributes Reason: AttributeName", () -> subscribe(Map.of("TrustedQueues", arn(name))));
        subscribe(Map.of());

        assertThat(afterAPublish(name)).isEmpty();
    }

    @Test
    void aDeadLetterQueueThatACallerChoosesDoesNotInheritTheExemption() {
        declare(FILE);
        String other = name + "-other";
        sqs.createQueue(request -> request.queueName(other));
        set(subscription(), "RedrivePolicy", "{\"deadLetterTargetArn\":\"" + arn(other) + "\"}");
        assertThat(afterAPublish(name)).hasSize(1);

        setPolicy("Deny", "sns.amazonaws.com");

        assertThat(afterAPublish(other)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "sns.eu-south-2.amazonaws.com,    1",
        "sns.us-gov-west-1.amazonaws.com, 1",
        "s3.eu-south-2.amazonaws.com,     0",
        "sns.example.amazonaws.com,       0"
    })
    void theServicePrincipalMayNameAnyRegion(String principal, int delivered) {
        subscribeThroughTheApi();
        setPolicy("Allow", principal);

        assertThat(afterAPublish(name)).hasSize(delivered);
    }

    private void declare(String text) {
        QueueFileFixture.apply(server, file(folder, "queues.yaml", text.replace("NAME", name)));
    }

    private String subscribeThroughTheApi() {
        sqs.createQueue(request -> request.queueName(name));
        sns.createTopic(request -> request.name(name));
        return subscribe(Map.of());
    }

    private String subscribe(Map<String, String> attributes) {
        return sns.subscribe(request -> request.topicArn(topic)
                        .protocol("sqs")
                        .endpoint(arn(name))
                        .attributes(attributes))
                .subscriptionArn();
    }

    private String subscription() {
        return sns.listSubscriptionsByTopic(request -> request.topicArn(topic))
                .subscriptions()
                .get(0)
                .subscriptionArn();
    }

    private void set(String subscription, String attribute, String value) {
        sns.setSubscriptionAttributes(request ->
                request.subscriptionArn(subscription).attributeName(attribute).attributeValue(value));
    }

    private void setPolicy(String effect, String service) {
        String policy = """
                {"Statement":{"Effect":"%s","Principal":{"Service":"%s"},"Action":"sqs:SendMessage","Resource":"*"}}
                """.formatted(effect, service);
        sqs.setQueueAttributes(request -> request.queueUrl(url(name)).attributesWithStrings(Map.of("Policy", policy)));
    }

    private List<Message> afterAPublish(String queue) {
        sns.publish(request -> request.topicArn(topic).message("an order"));
        return receive(queue);
    }

    private List<Message> receive(String queue) {
        return sqs.receiveMessage(request -> request.queueUrl(url(queue)).maxNumberOfMessages(10))
                .messages();
    }

    private String url(String queue) {
        return server.url() + "/000000000000/" + queue;
    }

    private static String arn(String queue) {
        return "arn:aws:sqs:us-east-1:000000000000:" + queue;
    }
}
