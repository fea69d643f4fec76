package dev.polyqueue.api.mns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.mns.conformance.RawMns.Answer;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Settings that change how MNS behaves. */
class SettingsIT {

    private static Mns mns;
    private static TestServer proxied;

    @BeforeAll
    static void start() {
        mns = Mns.frozen(SharedServer.STRICT.get());
        proxied = SharedServer.LIMITED.get();
    }

    @Test
    void theAccountIdAndTheBaseUrlCanBeConfigured() {
        String path = "/queues/" + Mns.newName();
        assertThat(mns.http().get("/?account").text("AccountId")).isEqualTo("42");
        assertThat(mns.http().put(path, "").is(201).header("Location")).isEqualTo("https://mns.example/path" + path);
    }

    @Test
    void forwardedHeadersAreUsedOnlyIfTheSettingAllowsIt() {
        for (TestServer server : List.of(proxied, TestServer.shared())) {
            RawMns http = new RawMns(server.url());
            String path = "/queues/" + Mns.newName();
            Answer created = http.send(http.request(path)
                    .header("X-Forwarded-Proto", "https")
                    .header("X-Forwarded-Host", "proxy.example")
                    .PUT(BodyPublishers.noBody()));
            assertThat(created.header("Location"))
                    .isEqualTo((server == proxied ? "https://proxy.example" : server.url()) + path);
        }
    }

    @Test
    @Contract(
            value = {"2.1", "6"},
            evidence = Evidence.DOCUMENTED)
    void strictRetentionLimitsTheRetentionPeriodTo7Days() {
        String path = "/queues/" + Mns.newName();
        mns.http()
                .put(path, "<Queue><MessageRetentionPeriod>604801</MessageRetentionPeriod></Queue>")
                .refused(400, "InvalidArgument");
        mns.http()
                .put(path, "<Queue><MessageRetentionPeriod>604800</MessageRetentionPeriod></Queue>")
                .is(201);
    }

    /** In its own tests, Alibaba's client for PHP deletes a message with the handle from before the change. */
    @Test
    @Contract(
            value = {"3.10", "8.10"},
            evidence = Evidence.OBSERVED)
    void withoutStrictHandlesTheOldHandleRemainsValidAfterAVisibilityChangeUntilItExpires() {
        TestQueue queue = mns.queue();
        queue.put("x");
        queue.put("y");
        String old = queue.one().getReceiptHandle();
        String other = queue.one().getReceiptHandle();
        String now = queue.sdk().changeMessageVisibilityTimeout(old, 18);
        String otherNow = queue.sdk().changeMessageVisibilityTimeout(other, 60);

        queue.sdk().changeMessageVisibilityTimeout(old, 60);
        queue.delete(old);
        queue.assertInvalid(now);
        mns.pass(Duration.ofSeconds(30));
        queue.assertInvalid(other);
        queue.delete(otherNow);
    }

    @Test
    void withoutStrictHandlesTheOldHandleCanHideAFifoMessageAgain() {
        String name = Mns.newName();
        String create = "/?Version=2022-01-19&Action=CreateQueue&QueueType=fifo&QueueName=" + name;
        assertThat(mns.http().send(mns.http().bare(create)).status()).isEqualTo(200);
        TestQueue queue = new TestQueue(mns.client().getQueueRef(name), name, mns.http());
        List.of("1", "2").forEach(body -> queue.put(body, message -> message.setMessageGroupId("g")));
        String old = queue.one().getReceiptHandle();
        queue.sdk().changeMessageVisibilityTimeout(old, 1);
        mns.pass(Duration.ofSeconds(2));

        queue.sdk().changeMessageVisibilityTimeout(old, 60);

        assertThat(queue.pop()).isNull();
        queue.delete(old);
        assertThat(queue.one().getMessageBodyAsRawString()).isEqualTo("2");
    }

    @Test
    @Contract(
            value = {"3.4", "10"},
            evidence = Evidence.ASSUMED)
    void batchSendResponsesCanIncludeReceiptHandles() {
        TestQueue queue = mns.queue();
        Answer sent = mns.http()
                .post(
                        queue.messages(),
                        "<Messages><Message><MessageBody>x</MessageBody><DelaySeconds>9</DelaySeconds></Message>"
                                + "<Message><MessageBody>y</MessageBody></Message></Messages>")
                .is(201);

        assertThat(sent.texts("ReceiptHandle")).hasSize(1);
        queue.delete(sent.text("ReceiptHandle"));
        assertThat(queue.counts()).containsExactly(1L, 0L, 0L);
    }
}
