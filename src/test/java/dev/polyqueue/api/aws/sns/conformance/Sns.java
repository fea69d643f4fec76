package dev.polyqueue.api.aws.sns.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.provisioning.SdkClients;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.TestServer;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sns.model.SnsException;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sts.StsClient;

/**
 * An account with SDK clients for SNS and SQS, and short methods for what tests do often. Topics and queues are named
 * by ARN.
 */
public final class Sns {

    public static final String REGION = "eu-central-1";

    private static final AtomicInteger NUMBER = new AtomicInteger();
    private static final AtomicLong ACCOUNTS = new AtomicLong(350_000_000_000L);

    public final TestServer server;
    public final String account;
    public final SnsClient client;
    public final SqsClient sqs;

    private Sns(TestServer server, String account) {
        this.server = server;
        this.account = account;
        this.client = client(server.url(), account, "secret", REGION);
        this.sqs = SdkClients.sqs(server.url(), account, REGION);
    }

    /** In an account of its own, whose clock can be moved, on the server that all tests share. */
    public static Sns newAccount() {
        return on(TestServer.shared(), Long.toString(ACCOUNTS.incrementAndGet()));
    }

    public static Sns on(TestServer server, String account) {
        return new Sns(server, account);
    }

    public static SnsClient client(String endpoint, String accessKey, String secret, String region) {
        return SnsClient.builder()
                .endpointOverride(URI.create(endpoint))
                .region(Region.of(region))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKey, secret)))
                .httpClientBuilder(Patience.awsHttpClient())
                .build();
    }

    public static StsClient sts(String endpoint, String accessKey, String secret) {
        return StsClient.builder()
                .endpointOverride(URI.create(endpoint))
                .region(Region.of(REGION))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKey, secret)))
                .httpClientBuilder(Patience.awsHttpClient())
                .build();
    }

    public static String newName() {
        return "name-" + NUMBER.incrementAndGet();
    }

    public String topic() {
        return topic(Map.of());
    }

    /** The name ends in {@code .fifo} if the attributes have {@code FifoTopic}. */
    public String topic(Map<String, String> attributes) {
        return topic(newName() + (attributes.containsKey("FifoTopic") ? ".fifo" : ""), attributes);
    }

    public String topic(String name, Map<String, String> attributes) {
        return client.createTopic(request -> request.name(name).attributes(attributes))
                .topicArn();
    }

    public Map<String, String> attributes(String topic) {
        return client.getTopicAttributes(request -> request.topicArn(topic)).attributes();
    }

    public void set(String topic, String name, String value) {
        client.setTopicAttributes(
                request -> request.topicArn(topic).attributeName(name).attributeValue(value));
    }

    public String queue() {
        return queue(Map.of());
    }

    /** The name ends in {@code .fifo} if the attributes have {@code FifoQueue}. */
    public String queue(Map<String, String> attributes) {
        String name = newName() + (attributes.containsKey("FifoQueue") ? ".fifo" : "");
        sqs.createQueue(request -> request.queueName(name).attributesWithStrings(attributes));
        return "arn:aws:sqs:" + REGION + ":" + account + ":" + name;
    }

    public String url(String queue) {
        return server.url() + "/" + account + "/" + nameOf(queue);
    }

    /** Returns the ARN of the subscription, even if it is pending. */
    public String subscribe(String topic, String protocol, String endpoint, Map<String, String> attributes) {
        return client.subscribe(request -> request.topicArn(topic)
                        .protocol(protocol)
                        .endpoint(endpoint)
                        .attributes(attributes)
                        .returnSubscriptionArn(true))
                .subscriptionArn();
    }

    /** Creates a queue with attributes, and subscribes it with raw delivery. */
    public String rawQueue(String topic, Map<String, String> attributes) {
        String queue = queue(attributes);
        subscribe(topic, "sqs", queue, Map.of("RawMessageDelivery", "true"));
        return queue;
    }

    public void deleteQueue(String queue) {
        sqs.deleteQueue(request -> request.queueUrl(url(queue)));
    }

    /** The attributes of a subscription with a dead-letter queue. */
    public static Map<String, String> redrivingTo(String queue, boolean raw) {
        return Map.of("RedrivePolicy", "{\"deadLetterTargetArn\":\"" + queue + "\"}", "RawMessageDelivery", "" + raw);
    }

    /** A queue's redrive policy, which people copy to subscriptions by mistake. */
    public static String queueRedrivePolicy(String target) {
        return "{\"deadLetterTargetArn\":\"" + target + "\",\"maxReceiveCount\":1}";
    }

    public Map<String, String> subscriptionAttributes(String subscription) {
        return client.getSubscriptionAttributes(request -> request.subscriptionArn(subscription))
                .attributes();
    }

    public void setOnSubscription(String subscription, String name, @Nullable String value) {
        client.setSubscriptionAttributes(request ->
                request.subscriptionArn(subscription).attributeName(name).attributeValue(value));
    }

    public static MessageAttributeValue attribute(@Nullable String type, String value) {
        return MessageAttributeValue.builder().dataType(type).stringValue(value).build();
    }

    /** Returns the message ID. */
    public String publish(String topic, String message) {
        return client.publish(request -> request.topicArn(topic).message(message))
                .messageId();
    }

    /** Receives up to ten messages with all their attributes. */
    public List<Message> receive(String queue) {
        return sqs.receiveMessage(request -> request.queueUrl(url(queue))
                        .maxNumberOfMessages(10)
                        .messageSystemAttributeNamesWithStrings("All")
                        .messageAttributeNames("All"))
                .messages();
    }

    public List<String> bodies(String queue) {
        return receive(queue).stream().map(Message::body).toList();
    }

    /** Moves the clock of the account forward. */
    public void advanceClock(Duration time) {
        server.bean(ClockRegistry.class).advance(account, time);
    }

    public static String nameOf(String arn) {
        return arn.substring(arn.lastIndexOf(':') + 1);
    }

    /** Expects an error by its code, as clients see it, and its text. */
    public static void assertError(int status, String code, String text, ThrowingCallable call) {
        SnsException error = catchThrowableOfType(SnsException.class, call);
        assertThat(error).as("an error").isNotNull();
        assertThat(error.awsErrorDetails().errorMessage()).isEqualTo(text);
        assertThat(error.awsErrorDetails().errorCode()).isEqualTo(code);
        assertThat(error.statusCode()).isEqualTo(status);
    }

    /** Expects what the contract abbreviates as IP. */
    public static void assertInvalid(String text, ThrowingCallable call) {
        assertError(400, "InvalidParameter", "Invalid parameter: " + text, call);
    }
}
