package dev.polyqueue.api.aws.sns.conformance;

import static dev.polyqueue.api.aws.sns.conformance.Sns.assertInvalid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.api.aws.Leniency;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.LogCapture;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.model.InvalidAttributeNameException;

/** The mistakes that {@code polyqueue.aws.lenient} lets pass, on a server with the setting and on one without it. */
@Isolated
class LeniencyIT {

    private static final String UNKNOWN_ATTRIBUTE = "Attributes Reason: AttributeName";
    private static final String REDRIVE = "RedrivePolicy";
    private static final String UNKNOWN_MEMBER = "RedrivePolicy: invalid JSON. Attribute %s is unknown.";

    /** As recorded from serverless-offline-sqs 8.0.0, which {@code scripts/serverless-offline.sh} runs. */
    private static final String REQUEST_OF_THE_PLUGIN =
            "{\"QueueName\":\"orders\",\"Attributes\":{\"QueueName\":\"orders\",\"VisibilityTimeout\":\"45\"}}";

    @RegisterExtension
    private final LogCapture log = new LogCapture(Leniency.class);

    private final Sns strict = Sns.newAccount();
    private final Sns lenient = Sns.on(SharedServer.LIMITED.get(), strict.account);

    @Test
    @Contract(value = "3.1", evidence = Evidence.ASSUMED)
    void onlyALenientServerCorrectsAQueueArnWithSnsAsItsService() {
        String queue = lenient.queue();
        String mistaken = queue.replace(":sqs:", ":sns:");
        String topic = lenient.topic();
        Map<String, String> raw = Map.of("RawMessageDelivery", "true");

        String subscription = lenient.subscribe(topic, "sqs", mistaken, raw);

        assertThat(lenient.subscribe(topic, "sqs", mistaken, raw)).isEqualTo(subscription);
        assertThat(lenient.subscribe(topic, "sqs", queue, raw)).isEqualTo(subscription);
        lenient.publish(topic, "Hello");
        assertThat(lenient.bodies(queue)).containsExactly("Hello");

        assertInvalid("SQS endpoint ARN", () -> strict.subscribe(strict.topic(), "sqs", mistaken, raw));
        assertOneWarningFromEachServer(mistaken);
    }

    @Test
    @Contract(value = "1.4", evidence = Evidence.ASSUMED)
    void onlyALenientServerAcceptsAnArnWithAnotherRegionsPartition() {
        String right = "arn:aws-us-gov:sns:us-gov-west-1:" + strict.account + ":orders";
        String wrong = right.replace("aws-us-gov", "aws");
        try (SnsClient gov = Sns.client(strict.server.url(), strict.account, "secret", "us-gov-west-1");
                SnsClient tolerant = Sns.client(lenient.server.url(), strict.account, "secret", "us-gov-west-1")) {
            gov.createTopic(request -> request.name("orders"));
            tolerant.createTopic(request -> request.name("orders"));
            String subscription = gov.subscribe(
                            request -> request.topicArn(right).protocol("sms").endpoint("+15550100"))
                    .subscriptionArn();

            tolerant.publish(request -> request.topicArn(wrong).message("x"));
            assertInvalid(
                    "TopicArn",
                    () -> gov.publish(request -> request.topicArn(wrong).message("x")));
            assertInvalid(
                    "TopicArn",
                    () -> gov.publish(request -> request.targetArn(wrong).message("x")));
            assertOneWarningFromEachServer(wrong);

            assertInvalid("TopicArn", () -> gov.deleteTopic(request -> request.topicArn(wrong)));
            assertInvalid("TopicArn", () -> gov.listTagsForResource(request -> request.resourceArn(wrong)));
            assertInvalid(
                    "Topic",
                    () -> gov.confirmSubscription(
                            request -> request.topicArn(wrong).token("00")));
            assertInvalid(
                    "TopicArn",
                    () -> gov.unsubscribe(request -> request.subscriptionArn(subscription.replace(right, wrong))));
            assertThat(gov.listSubscriptionsByTopic(request -> request.topicArn(right))
                            .subscriptions())
                    .hasSize(1);
        }
    }

    @Test
    @Contract(value = "2.2", evidence = Evidence.ASSUMED)
    void unknownAttributesOnANewTopicAreIgnoredOnlyByALenientServer() {
        Map<String, String> attributes = Map.of("Team", "a", "Stage\nINFO", "b", "DisplayName", "Orders");

        String topic = lenient.topic("orders", attributes);

        assertThat(lenient.topic("orders", attributes)).isEqualTo(topic);
        assertThat(lenient.attributes(topic))
                .containsEntry("DisplayName", "Orders")
                .doesNotContainKey("Team");

        assertInvalid(UNKNOWN_ATTRIBUTE, () -> strict.topic("orders", attributes));
        assertThat(strict.client.listTopics().topics()).isEmpty();
        assertOneWarningFromEachServer("Stage?INFO, Team");
    }

    @Test
    @Contract(value = "3.2", evidence = Evidence.ASSUMED)
    void onlyALenientServerDropsUnknownMembersFromARedrivePolicy() {
        String topic = lenient.topic();
        String dead = lenient.queue();
        String missing = dead + "-missing";
        Map<String, String> copied = Map.of(REDRIVE, Sns.queueRedrivePolicy(dead), "RawMessageDelivery", "true");

        String subscription = lenient.subscribe(topic, "sqs", missing, copied);

        assertThat(lenient.subscribe(topic, "sqs", missing, copied)).isEqualTo(subscription);
        assertThat(lenient.subscriptionAttributes(subscription)).containsAllEntriesOf(Sns.redrivingTo(dead, true));
        lenient.publish(topic, "Hello");
        assertThat(lenient.bodies(dead)).containsExactly("Hello");

        assertInvalid(
                "Attributes Reason: " + UNKNOWN_MEMBER.formatted("maxReceiveCount"),
                () -> strict.subscribe(strict.topic(), "sqs", missing, copied));
        assertOneWarningFromEachServer("maxReceiveCount");
    }

    @Test
    void settingARedrivePolicyDropsEveryUnknownMemberWithAShortWarning() {
        String dead = lenient.queue();
        String policy = "{\"a\\nb\":null,\"deadLetterTargetArn\":\"%s\",\"%s\":1}".formatted(dead, "c".repeat(10_000));
        String subscription = lenient.subscribe(lenient.topic(), "sqs", dead + "-missing", Map.of());
        String refusing = strict.subscribe(strict.topic(), "sqs", dead + "-missing", Map.of());

        lenient.setOnSubscription(subscription, REDRIVE, policy);

        assertThat(lenient.subscriptionAttributes(subscription)).containsAllEntriesOf(Sns.redrivingTo(dead, false));
        assertInvalid(UNKNOWN_MEMBER.formatted("a\nb"), () -> strict.setOnSubscription(refusing, REDRIVE, policy));
        assertOneWarningFromEachServer("a?b, ccc");
        assertThat(log.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThan(1_000));
    }

    @Test
    void aValidRedrivePolicyIsKeptAsSentWithoutAWarning() {
        for (Sns sns : List.of(lenient, strict)) {
            String dead = sns.queue();
            String policy = "{ \"deadLetterTargetArn\": \"" + dead + "\" }";

            String subscription = sns.subscribe(sns.topic(), "sqs", dead + "-missing", Map.of(REDRIVE, policy));
            assertThat(sns.subscriptionAttributes(subscription)).containsEntry(REDRIVE, policy);
            sns.setOnSubscription(subscription, REDRIVE, "");
            assertThat(sns.subscriptionAttributes(subscription)).doesNotContainKey(REDRIVE);
            sns.setOnSubscription(subscription, REDRIVE, policy);
            assertThat(sns.subscriptionAttributes(subscription)).containsEntry(REDRIVE, policy);
        }
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void aLenientServerRepeatsASubscribeWithAnUnknownMember() {
        String topic = lenient.topic();
        String queue = lenient.queue();
        String policy = Sns.queueRedrivePolicy(queue + "-dead");
        String subscription = lenient.subscribe(topic, "sqs", queue, Map.of(REDRIVE, policy));

        assertThat(lenient.subscribe(topic, "sqs", queue, Map.of(REDRIVE, policy)))
                .isEqualTo(subscription);
    }

    @Test
    void theServerlessOfflineQueueIsCreatedOnlyByALenientServer() {
        assertThat(sendAsThePlugin(lenient.server).statusCode()).isEqualTo(200);
        assertThat(sendAsThePlugin(lenient.server).statusCode()).isEqualTo(200);
        assertThat(lenient.sqs
                        .getQueueAttributes(request ->
                                request.queueUrl(lenient.url("orders")).attributeNamesWithStrings("All"))
                        .attributesAsStrings())
                .containsEntry("VisibilityTimeout", "45")
                .doesNotContainKey("QueueName");

        assertThat(sendAsThePlugin(strict.server).body()).contains("Unknown Attribute QueueName.");
        assertThat(strict.sqs.listQueues().queueUrls()).isEmpty();
        assertOneWarningFromEachServer("QueueName");
    }

    @Test
    void aLenientServerAllowsNothingElse() {
        String topic = lenient.topic();
        String queue = lenient.queue();
        String mistaken = queue.replace(":sqs:", ":sns:");

        for (String endpoint : new String[] {queue.replace(":sqs:", ":s3:"), lenient.url(queue), mistaken + ":1"}) {
            assertInvalid("SQS endpoint ARN", () -> lenient.subscribe(topic, "sqs", endpoint, Map.of()));
        }
        assertInvalid(
                "Attributes Reason: RedrivePolicy: deadLetterTargetArn is an invalid arn",
                () -> lenient.subscribe(topic, "sqs", queue, Sns.redrivingTo(mistaken, true)));
        assertInvalid(
                "Attributes Reason: " + UNKNOWN_MEMBER.formatted("target"),
                () -> lenient.subscribe(topic, "sqs", queue, Map.of(REDRIVE, "{\"target\":\"" + queue + "\"}")));
        assertInvalid(UNKNOWN_ATTRIBUTE, () -> lenient.subscribe(topic, "sqs", queue, Map.of("Team", "a")));
        assertInvalid("AttributeName", () -> lenient.set(topic, "Team", "a"));
        for (String name : new String[] {"TopicArn", "SubscriptionsPending", "FifoThroughputScope"}) {
            assertInvalid(UNKNOWN_ATTRIBUTE, () -> lenient.topic(Map.of(name, "Topic")));
        }
        assertThatThrownBy(() -> lenient.topic(Map.of("SQSSuccessFeedbackSampleRate", "101")))
                .hasMessageContaining("not an integer between 0 and 100");
        assertThatThrownBy(() -> lenient.queue(Map.of("Team", "a"))).isInstanceOf(InvalidAttributeNameException.class);
        assertThatThrownBy(() -> lenient.sqs.setQueueAttributes(request ->
                        request.queueUrl(lenient.url(queue)).attributesWithStrings(Map.of("QueueName", "a"))))
                .isInstanceOf(InvalidAttributeNameException.class);
        assertThat(log.lines()).isEmpty();
    }

    private void assertOneWarningFromEachServer(String subject) {
        assertThat(log.lines())
                .allSatisfy(line -> assertThat(line).startsWith("WARN ").contains(subject))
                .satisfiesExactly(
                        accepted -> assertThat(accepted).endsWith("because polyqueue.aws.lenient is on"),
                        refused -> assertThat(refused).contains("POLYQUEUE_AWS_LENIENT=true"));
    }

    private HttpResponse<String> sendAsThePlugin(TestServer server) {
        HttpRequest request = Http.request(server.url())
                .header("Content-Type", "application/x-amz-json-1.0")
                .header("X-Amz-Target", "AmazonSQS.CreateQueue")
                .header(
                        "Authorization",
                        "AWS4-HMAC-SHA256 Credential=%s/20260101/%s/sqs/aws4_request, SignedHeaders=host, Signature=0"
                                .formatted(strict.account, Sns.REGION))
                .POST(BodyPublishers.ofString(REQUEST_OF_THE_PLUGIN))
                .build();
        return Http.send(request);
    }
}
