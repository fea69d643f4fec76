package dev.polyqueue.api.aws.sns.conformance;

import static dev.polyqueue.api.aws.sns.conformance.Sns.assertError;
import static dev.polyqueue.api.aws.sns.conformance.Sns.assertInvalid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.InvalidParameterException;
import software.amazon.awssdk.services.sns.model.ListTopicsResponse;
import software.amazon.awssdk.services.sns.model.Topic;

class TopicsIT {

    private static final Map<String, String> FIFO = Map.of("FifoTopic", "true");
    private static final String DIFFERENT = "Attributes Reason: Topic already exists with different attributes";

    private final Sns sns = Sns.newAccount();

    private List<String> listed() {
        return sns.client.listTopics().topics().stream().map(Topic::topicArn).toList();
    }

    @Test
    @Contract(value = "2.1", evidence = Evidence.RECORDED)
    void aNameHasUpTo256CharactersAndTheSuffixForItsTopicType() {
        for (String name : List.of("", "a b", "a.b", "a:b", "é", "a".repeat(257), "a.fifo")) {
            assertInvalid("Topic Name", () -> sns.topic(name, Map.of()));
        }
        for (String name : List.of("a", ".fifo", "a".repeat(252) + ".fifo")) {
            assertInvalid("Topic Name", () -> sns.topic(name, FIFO));
        }
        assertThat(listed()).isEmpty();

        assertThat(sns.topic("a".repeat(256), Map.of()))
                .isEqualTo("arn:aws:sns:eu-central-1:" + sns.account + ":" + "a".repeat(256));
        assertThat(sns.topic("a".repeat(251) + ".fifo", FIFO)).endsWith("a.fifo");
    }

    @Test
    @Contract(value = "2.1", evidence = Evidence.RECORDED)
    void onlyTheGivenAttributesAreComparedWithThoseOfAnExistingTopic() {
        String topic = sns.topic("news", Map.of("DisplayName", "News"));
        String policy = sns.attributes(topic).get("Policy").replace(",", ", ");

        assertThat(sns.topic("news", Map.of())).isEqualTo(topic);
        assertThat(sns.topic("news", Map.of("FifoTopic", "false", "SignatureVersion", "1", "Policy", policy)))
                .isEqualTo(topic);
        assertInvalid(DIFFERENT, () -> sns.topic("news", Map.of("DisplayName", "")));
        assertInvalid(DIFFERENT, () -> sns.topic("news", Map.of("SignatureVersion", "2")));
        assertThat(sns.attributes(topic)).containsEntry("DisplayName", "News").doesNotContainKey("SignatureVersion");
    }

    @Test
    void creatingATopicAgainWritesNothing() {
        TopicService topics = sns.server.bean(TopicService.class);
        TopicKey key =
                TopicArn.parse(sns.topic("again", Map.of())).orElseThrow().key();
        var before = topics.find(key);
        sns.advanceClock(Duration.ofHours(1));

        sns.topic("again", Map.of("DisplayName", "", "TracingConfig", "PassThrough"));

        assertThat(topics.find(key)).isEqualTo(before);
    }

    @Test
    @Contract(
            value = {"2.1", "10.3"},
            evidence = Evidence.ASSUMED)
    void concurrentIdenticalRequestsCreateOneTopic() {
        ExecutorService threads = Executors.newFixedThreadPool(20);
        try {
            List<CompletableFuture<String>> created = IntStream.range(0, 20)
                    .mapToObj(i -> CompletableFuture.supplyAsync(() -> sns.topic("raced", Map.of()), threads))
                    .toList();

            assertThat(created.stream().map(CompletableFuture::join).distinct().toList())
                    .hasSize(1)
                    .isEqualTo(listed());
        } finally {
            threads.shutdown();
        }
    }

    @Test
    @Contract(value = "2.1", evidence = Evidence.RECORDED)
    void deletingIsIdempotentAndFreesTheNameWithoutTheTags() {
        String topic = sns.client
                .createTopic(
                        request -> request.name("gone").tags(tag -> tag.key("a").value("1")))
                .topicArn();

        sns.client.deleteTopic(request -> request.topicArn(topic));
        sns.client.deleteTopic(request -> request.topicArn(topic));

        assertError(404, "NotFound", "Topic does not exist", () -> sns.attributes(topic));
        assertThat(sns.topic("gone", Map.of())).isEqualTo(topic);
        assertThat(sns.client
                        .listTagsForResource(request -> request.resourceArn(topic))
                        .tags())
                .isEmpty();
    }

    @Test
    @Contract(value = "1.3", evidence = Evidence.ASSERTED)
    void topicsAreListedInPagesOf100WithinAccountAndRegion() {
        List<String> topics = IntStream.rangeClosed(100, 200)
                .mapToObj(i -> sns.topic("t" + i, Map.of()))
                .toList();

        ListTopicsResponse first = sns.client.listTopics(request -> request.nextToken(""));
        ListTopicsResponse last = sns.client.listTopics(request -> request.nextToken(first.nextToken()));

        assertThat(first.topics()).extracting(Topic::topicArn).isEqualTo(topics.subList(0, 100));
        assertThat(last.topics()).extracting(Topic::topicArn).containsExactly(topics.get(100));
        assertThat(last.nextToken()).isNull();
        assertInvalid("NextToken", () -> sns.client.listTopics(request -> request.nextToken("?")));
        assertThat(Sns.newAccount().client.listTopics().topics()).isEmpty();
        try (SnsClient elsewhere = Sns.client(sns.server.url(), sns.account, "secret", "us-west-2")) {
            assertThat(elsewhere.listTopics().topics()).isEmpty();
        }
    }

    @Test
    @Contract(value = "2.2", evidence = Evidence.RECORDED)
    void aNewTopicHasOnlyTheAttributesThatAwsReturns() {
        String topic = sns.topic();

        Map<String, String> attributes = sns.attributes(topic);

        assertThat(attributes)
                .containsAllEntriesOf(Map.of(
                        "TopicArn", topic,
                        "Owner", sns.account,
                        "DisplayName", "",
                        "SubscriptionsConfirmed", "0",
                        "SubscriptionsPending", "0",
                        "SubscriptionsDeleted", "0"))
                .containsKeys("Policy", "EffectiveDeliveryPolicy")
                .hasSize(8);
        assertThat(sns.attributes(sns.topic(FIFO)))
                .containsEntry("FifoTopic", "true")
                .containsEntry("ContentBasedDeduplication", "false")
                .hasSize(10);
    }

    @Test
    @Contract(value = "2.2", evidence = Evidence.ASSUMED)
    void subscriptionCountsAreExact() {
        String topic = sns.topic();
        sns.subscribe(topic, "sqs", sns.queue(), Map.of());
        sns.subscribe(topic, "sms", "+15550100", Map.of());
        sns.subscribe(topic, "email", "a@example.com", Map.of());

        assertThat(sns.attributes(topic))
                .containsEntry("SubscriptionsConfirmed", "2")
                .containsEntry("SubscriptionsPending", "1");
    }

    @Test
    @Contract(value = "2.2", evidence = Evidence.ASSUMED)
    void attributesComeBackAsTheyWereSet() {
        String topic = sns.topic(FIFO);
        Map<String, String> attributes = Map.of(
                "DisplayName", "Nachrichten <ä>",
                "SignatureVersion", "2",
                "MaximumMessageSize", "1048576",
                "TracingConfig", "Active",
                "KmsMasterKeyId", "alias/aws/sns",
                "SQSFailureFeedbackRoleArn", "arn:aws:iam::111122223333:role/a",
                "HTTPSuccessFeedbackSampleRate", "0",
                "ContentBasedDeduplication", "true",
                "FifoThroughputScope", "MessageGroup");

        attributes.forEach((name, value) -> sns.set(topic, name, value));
        assertThat(sns.attributes(topic)).containsAllEntriesOf(attributes);

        sns.set(topic, "KmsMasterKeyId", "");
        sns.set(topic, "SQSFailureFeedbackRoleArn", null);
        assertThat(sns.attributes(topic)).doesNotContainKeys("KmsMasterKeyId", "SQSFailureFeedbackRoleArn");
    }

    @Test
    @Contract(
            value = {"2.2", "5.6"},
            evidence = Evidence.RECORDED)
    void anEmptyValueRemovesTheDeliveryPolicy() {
        String topic = sns.topic();
        Map<String, String> before = sns.attributes(topic);

        sns.set(topic, "DeliveryPolicy", "{\"http\":{\"defaultThrottlePolicy\":{\"maxReceivesPerSecond\":7}}}");
        assertThat(sns.attributes(topic).get("DeliveryPolicy")).contains("disableSubscriptionOverrides");
        assertThat(sns.attributes(topic).get("EffectiveDeliveryPolicy")).contains("\"maxReceivesPerSecond\":7");

        sns.set(topic, "DeliveryPolicy", "");
        assertThat(sns.attributes(topic)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Colour                       | red   | AttributeName
            Owner                        | 1     | AttributeName
            DataProtectionPolicy         | {}    | AttributeName
            ContentBasedDeduplication    | true  | AttributeName
            FifoThroughputScope          | Topic | AttributeName
            SignatureVersion             | 3     | SignatureVersion: Invalid value [3]. Please use either 1 or 2
            MaximumMessageSize           | 1023  | MaximumMessageSize: 1023 is not an integer between 1024 and 1048576 bytes
            SQSSuccessFeedbackSampleRate | 101   | SQSSuccessFeedbackSampleRate: 101 is not an integer between 0 and 100
            Policy                       | {}    | Policy: must have statements
            Policy                       | []    | Policy: must be a JSON object
            """)
    @Contract(value = "2.2", evidence = Evidence.ASSUMED)
    void aBadAttributeIsRefusedAndChangesNothing(String name, String value, String text) {
        String topic = sns.topic();
        Map<String, String> before = sns.attributes(topic);

        assertInvalid(text, () -> sns.set(topic, name, value));
        assertInvalid("Attributes Reason: " + text, () -> sns.topic(Map.of(name, value)));

        assertThat(sns.attributes(topic)).isEqualTo(before);
        assertThat(listed()).containsExactly(topic);
    }

    @Test
    @Contract(value = "2.2", evidence = Evidence.RECORDED)
    void theTopicTypeCannotBeChanged() {
        assertInvalid("AttributeName", () -> sns.set(sns.topic(FIFO), "FifoTopic", "false"));
    }

    @Test
    @Contract(value = "2.2", evidence = Evidence.DOCUMENTED)
    void onlyATopicWhoseSubscribersAcceptLargeMessagesMayAllowThem() {
        String topic = sns.topic();
        sns.subscribe(topic, "sms", "+15550100", Map.of());

        assertInvalid(
                "MaximumMessageSize: above 262144 bytes, a topic can have at most 100 subscriptions, "
                        + "and only of the protocols sqs, lambda and firehose",
                () -> sns.set(topic, "MaximumMessageSize", "262145"));
        sns.set(topic, "MaximumMessageSize", "262144");
    }

    @RepeatedTest(10)
    @Contract(value = "2.2", evidence = Evidence.DOCUMENTED)
    void aTopicCannotHaveBothLargeMessagesAndAnIncompatibleSubscriber() {
        String topic = sns.topic();

        CompletableFuture<Throwable> set =
                Background.call(() -> catchThrowable(() -> sns.set(topic, "MaximumMessageSize", "262145")));
        Throwable subscribe = catchThrowable(() -> sns.subscribe(topic, "sms", "+15550100", Map.of()));

        assertThat(Stream.of(set.join(), subscribe).filter(Objects::nonNull))
                .singleElement()
                .isInstanceOf(InvalidParameterException.class);
    }

    @Test
    @Contract(value = "2.2", evidence = Evidence.RECORDED)
    void theDataProtectionPolicyIsReturnedUnchangedAndIsNotAnAttribute() {
        String topic = sns.client
                .createTopic(request -> request.name("protected").dataProtectionPolicy("{\"Name\": \"a\"}"))
                .topicArn();
        Supplier<String> policy = () -> sns.client
                .getDataProtectionPolicy(request -> request.resourceArn(topic))
                .dataProtectionPolicy();
        assertThat(policy.get()).isEqualTo("{\"Name\": \"a\"}");
        assertThat(sns.attributes(topic)).doesNotContainKey("DataProtectionPolicy");

        sns.client.putDataProtectionPolicy(request -> request.resourceArn(topic).dataProtectionPolicy(""));

        assertThat(policy.get()).isNull();
    }

    @Test
    @Contract(value = "7.2", evidence = Evidence.REPORTED)
    void aTopicWithAnArchivePolicyCannotBeDeleted() {
        String policy = "{\"MessageRetentionPeriod\":\"30\"}";
        String topic = sns.topic(Map.of("FifoTopic", "true", "ArchivePolicy", policy));
        ThrowingCallable delete = () -> sns.client.deleteTopic(request -> request.topicArn(topic));

        assertThat(sns.attributes(topic)).containsEntry("ArchivePolicy", policy).containsKey("BeginningArchiveTime");
        assertError(400, "InvalidState", "Invalid state: Cannot delete a topic with an ArchivePolicy", delete);

        sns.set(topic, "ArchivePolicy", "{}");
        assertThat(sns.attributes(topic)).doesNotContainKeys("ArchivePolicy", "BeginningArchiveTime");
        sns.client.deleteTopic(request -> request.topicArn(topic));
        assertThat(listed()).isEmpty();
    }
}
