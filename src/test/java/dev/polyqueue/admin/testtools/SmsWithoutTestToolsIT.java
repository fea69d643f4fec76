package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.aws.sqs.conformance.RawSqs;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** A server without the test tools tells its operator that it sends no text messages. */
@Slow
@ExtendWith(OutputCaptureExtension.class)
@ResourceLock(Resources.SYSTEM_OUT)
class SmsWithoutTestToolsIT {

    @Test
    void theLogTheMetricsAndTheConsoleSayThatTextsAreDiscarded(CapturedOutput log) {
        try (TestServer server = TestServer.start("polyqueue.test-tools=false")) {
            Sns sns = Sns.on(server, "111122223333");
            RawSqs http = new RawSqs(server);
            String topic = sns.topic();
            sns.subscribe(topic, "sms", "+15550100", Map.of());

            sns.client.publish(request -> request.phoneNumber("+15550100").message("Code 42"));
            sns.publish(topic, "Code 42");

            await().untilAsserted(() ->
                    assertThat(http.get("/actuator/prometheus").body()).containsPattern("outcome=\"discarded\".*} 1"));
            await().untilAsserted(() -> assertThat(http.get("/_polyqueue/topics/%s?api=SNS&account=%s&region=%s"
                                    .formatted(Sns.nameOf(topic), sns.account, Sns.REGION))
                            .body())
                    .contains("\"delivered\":0,\"skipped\":1"));
            assertThat(log.getAll())
                    .containsPattern("WARN.*Polyqueue does not send SMS")
                    .containsPattern("WARN.*does not deliver over the sms protocol")
                    .doesNotContain("Code 42");
            assertThat(http.get("/_aws/sns/sms-messages").body()).contains("POLYQUEUE_TEST_TOOLS=true");
        }
    }
}
