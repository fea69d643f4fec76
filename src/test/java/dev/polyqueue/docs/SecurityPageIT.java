package dev.polyqueue.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;

/** What {@code SECURITY.md} says about attacks. */
class SecurityPageIT {

    @Test
    void textsThatLookLikeSqlAreOnlyText() {
        String sql = "x'); DROP TABLE delivery; --\\' $1 :id ?";
        try (SqsClient sqs = SqsClient.builder()
                .endpointOverride(URI.create(TestServer.shared().url()))
                .region(Region.US_EAST_1)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .build()) {
            String queue = sqs.createQueue(create -> create.queueName("injection.fifo")
                            .attributesWithStrings(Map.of("FifoQueue", "true", "KmsMasterKeyId", sql)))
                    .queueUrl();
            String id = "x');DROP-TABLE.delivery;--"; // without characters that these fields refuse

            sqs.sendMessage(send -> send.queueUrl(queue)
                    .messageBody(sql)
                    .messageGroupId(id)
                    .messageDeduplicationId(id)
                    .messageAttributes(Map.of(
                            "a",
                            MessageAttributeValue.builder()
                                    .dataType("String")
                                    .stringValue(sql)
                                    .build())));

            Message message = sqs.receiveMessage(receive -> receive.queueUrl(queue)
                            .receiveRequestAttemptId(id)
                            .messageAttributeNames("All")
                            .messageSystemAttributeNamesWithStrings("All"))
                    .messages()
                    .get(0);
            assertThat(message.body()).isEqualTo(sql);
            assertThat(message.messageAttributes().get("a").stringValue()).isEqualTo(sql);
            assertThat(message.attributesAsStrings())
                    .containsEntry("MessageGroupId", id)
                    .containsEntry("MessageDeduplicationId", id);
            assertThat(sqs.getQueueAttributes(get -> get.queueUrl(queue).attributeNamesWithStrings("All"))
                            .attributesAsStrings())
                    .containsEntry("KmsMasterKeyId", sql);
            assertThat(sqs.listQueues(list -> list.queueNamePrefix("x' OR 'a' = 'a"))
                            .queueUrls())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/actuator/env",
                "/actuator/configprops",
                "/actuator/heapdump",
                "/actuator/threaddump",
                "/actuator/loggers",
                "/actuator/beans",
                "/console/../application.yaml",
                "/console/%2e%2e/application.yaml",
                "/console/..%2fapplication.yaml",
                "/console/..;/application.yaml",
                "/console//etc/hostname",
                "/console/application.yaml",
                "/db/migration/V1__schema.sql",
                "/META-INF/MANIFEST.MF"
            })
    void onlyPublicPagesAreServed(String path) throws IOException {
        try (Socket socket =
                new Socket("localhost", TestServer.shared().port())) { // HTTP clients would change the path
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.ISO_8859_1));

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .containsPattern("^HTTP/1.1 40[04] ");
        }
    }
}
