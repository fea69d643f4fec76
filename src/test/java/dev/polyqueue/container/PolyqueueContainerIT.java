package dev.polyqueue.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.aliyun.mns.client.CloudQueue;
import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import com.oracle.bmc.auth.ConfigFileAuthenticationDetailsProvider;
import com.oracle.bmc.queue.QueueClient;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.conformance.TestQueue;
import dev.polyqueue.testcontainers.PolyqueueContainer;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Slow;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Uses {@link PolyqueueContainer} as other projects would. */
@Image.Needed
@Slow
class PolyqueueContainerIT {

    @Test
    void theStartedContainerIsReadyForSqsOciAndMnsClients() throws Exception {
        try (PolyqueueContainer polyqueue = new PolyqueueContainer()) {
            polyqueue.start();
            FirstMessages.exchange(polyqueue.sqsEndpoint(), polyqueue.ociEndpoint(), polyqueue.mnsEndpoint());
            assertThat(polyqueue.getLogs()).contains("Nothing is kept").doesNotContain("WARN");
            assertThat(polyqueue
                            .execInContainer("find", "/var/lib/polyqueue/data", "-mindepth", "1")
                            .getStdout())
                    .isEmpty();
            assertThat(polyqueue.execInContainer("cat", "/proc/1/maps").getStdout())
                    .contains("libamazonCorretto");
        }
    }

    @Test
    void theContainerGivesEachSdkItsCredentialsAndTheDeclaredQueues() throws Exception {
        Path ociConfig;
        try (PolyqueueContainer polyqueue = new PolyqueueContainer()
                .withQueues("container-queues.yaml")
                .withQueues("examples/node-oci-consumer-groups/queues.yaml")) {
            polyqueue.start();
            ociConfig = polyqueue.ociConfigFile();

            useSqs(polyqueue);
            useOci(polyqueue);
            useMns(polyqueue);
        }
        assertThat(ociConfig.getParent()).doesNotExist();
    }

    private static void useSqs(PolyqueueContainer polyqueue) {
        try (SqsClient sqs = SqsClient.builder()
                .endpointOverride(polyqueue.sqsEndpoint())
                .region(Region.of(polyqueue.region()))
                .credentialsProvider(
                        () -> AwsBasicCredentials.create(polyqueue.accessKeyId(), polyqueue.secretAccessKey()))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build()) {
            assertThat(sqs.listQueues().queueUrls()).containsExactly(polyqueue.queueUrl("parcels"));
        }
    }

    private static void useOci(PolyqueueContainer polyqueue) throws Exception {
        var credentials = new ConfigFileAuthenticationDetailsProvider(
                polyqueue.ociConfigFile().toString(), "DEFAULT");
        assertThat(credentials.getTenantId()).isEqualTo(polyqueue.tenancyId());
        try (QueueClient oci = QueueClient.builder()
                .endpoint(polyqueue.ociEndpoint().toString())
                .build(credentials)) {
            TestQueue orders = new TestQueue(oci, polyqueue.queueId("orders"));
            orders.putWith(Map.of("amount", "10"), "small");
            orders.putWith(Map.of("amount", "5000"), "large");

            // This version of the SDK has no consumer groups
            String review = "/20210201/queues/%s/messages?limit=10&consumerGroupId=%s"
                    .formatted(orders.id(), polyqueue.consumerGroupId("orders", "review"));
            assertThat(get(polyqueue.ociEndpoint().resolve(review)))
                    .contains("large")
                    .doesNotContain("small");
        }
    }

    private static void useMns(PolyqueueContainer polyqueue) throws Exception {
        MNSClient mns = Mns.client(
                polyqueue.mnsEndpoint().toString(),
                SignVersion.V4,
                polyqueue.accessKeyId(),
                polyqueue.secretAccessKey());
        try {
            CloudQueue mails = mns.getQueueRef("mails");
            mails.putMessage(new com.aliyun.mns.model.Message("Hello"));
            assertThat(mails.popMessage().getMessageBody()).isEqualTo("Hello");
        } finally {
            mns.close();
        }
    }

    @Test
    void aMistakeInAQueueFileIsQuoted(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("typo.yaml"), "sqs: {queues: [{nane: orders}]}");
        try (PolyqueueContainer polyqueue = new PolyqueueContainer().withQueues(file.toString())) {
            assertThatThrownBy(polyqueue::start).hasMessageContainingAll("Cannot start.", "typo.yaml", "nane");
        }
    }

    @Test
    void theContainerAppliesEnvironmentVariablesAndStopsWhenClosed() {
        URI endpoint;
        try (PolyqueueContainer polyqueue = new PolyqueueContainer()
                .withEnv("POLYQUEUE_AWS_ACCOUNT", "123456789012")
                .withEnv("POLYQUEUE_THROWAWAY", "false")) {
            polyqueue.start();
            assertThat(polyqueue.getLogs()).contains("data in /var/lib/polyqueue/data");
            endpoint = polyqueue.sqsEndpoint();
            assertThat(created(endpoint)).contains("/123456789012/settings");
        }
        URI closed = endpoint;
        assertThatThrownBy(() -> created(closed)).hasCauseInstanceOf(IOException.class);
    }

    private static String created(URI endpoint) {
        return get(endpoint.resolve("/?Action=CreateQueue&QueueName=settings"));
    }

    private static String get(URI url) {
        return Http.get(url.toString()).body();
    }
}
