package dev.polyqueue.resilience;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** The AWS SDK as these tests use it. Retries are off, so that every call is recorded exactly once. */
final class Clients {

    private static final Duration MAX_OUTAGE = Duration.ofMinutes(1);

    private Clients() {}

    static SqsClient sqs(String url) {
        return build(SqsClient.builder(), url);
    }

    static SnsClient sns(String url) {
        return build(SnsClient.builder(), url);
    }

    static LambdaClient lambda(String url) {
        return build(LambdaClient.builder(), url);
    }

    private static <C, B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>> C build(B builder, String url) {
        return builder.endpointOverride(URI.create(url))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("key", "secret")))
                .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(Duration.ofSeconds(60)))
                .overrideConfiguration(options -> options.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .build();
    }

    /** Creates a queue and returns its URL. A name that ends with {@code .fifo} creates a FIFO queue. */
    static String createQueue(SqsClient sqs, String name) {
        Map<QueueAttributeName, String> attributes =
                name.endsWith(".fifo") ? Map.of(QueueAttributeName.FIFO_QUEUE, "true") : Map.of();
        return sqs.createQueue(create -> create.queueName(name).attributes(attributes))
                .queueUrl();
    }

    /** Receives up to ten messages. */
    static List<Message> receive(SqsClient sqs, String queueUrl, int visibilitySeconds) {
        return sqs.receiveMessage(receive ->
                        receive.queueUrl(queueUrl).maxNumberOfMessages(10).visibilityTimeout(visibilitySeconds))
                .messages();
    }

    /** Receives messages until there are as many as expected, after an outage of the database. */
    static List<Message> receiveAfterOutage(SqsClient sqs, String queueUrl, int visibilitySeconds, int expected) {
        List<Message> received = new ArrayList<>();
        await("messages").atMost(MAX_OUTAGE).ignoreException(SqsException.class).until(() -> {
            received.addAll(receive(sqs, queueUrl, visibilitySeconds));
            return received.size() == expected;
        });
        return received;
    }

    /** Deletes messages. Retries, because the server re-establishes its database connections one after another. */
    static void deleteAfterOutage(SqsClient sqs, String queueUrl, List<Message> messages) {
        for (Message message : messages) {
            await("a deletion")
                    .atMost(MAX_OUTAGE)
                    .ignoreException(SqsException.class)
                    .until(() -> sqs.deleteMessage(
                                    delete -> delete.queueUrl(queueUrl).receiptHandle(message.receiptHandle()))
                            != null);
        }
    }

    /** The number of messages that can be received, at the first answer after an outage of the database. */
    static int visibleAfterOutage(SqsClient sqs, String queueUrl) {
        AtomicInteger visible = new AtomicInteger();
        await("the server to work again")
                .atMost(MAX_OUTAGE)
                .ignoreException(SqsException.class)
                .until(() -> {
                    visible.set(visibleIn(sqs, queueUrl));
                    return true;
                });
        return visible.get();
    }

    /** The number of messages in a queue: visible, in flight and delayed. */
    static int messagesIn(SqsClient sqs, String queueUrl) {
        return count(
                sqs,
                queueUrl,
                QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES,
                QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE,
                QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED);
    }

    static int visibleIn(SqsClient sqs, String queueUrl) {
        return count(sqs, queueUrl, QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES);
    }

    private static int count(SqsClient sqs, String queueUrl, QueueAttributeName... counts) {
        return sqs
                .getQueueAttributes(get -> get.queueUrl(queueUrl).attributeNames(counts))
                .attributes()
                .values()
                .stream()
                .mapToInt(Integer::parseInt)
                .sum();
    }

    /** The value of a gauge without tags, by its name in Prometheus. */
    static double gauge(String serverUrl, String name) {
        try (InputStream metrics =
                URI.create(serverUrl + "/actuator/prometheus").toURL().openStream()) {
            return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .findFirst()
                    .orElse(Double.NaN);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
