package dev.polyqueue.api.aws.sqs.conformance;

import static dev.polyqueue.api.aws.sqs.conformance.Sqs.assertError;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.SharedServer;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The one-minute waits after a purge and after a deletion, which apply only to a strict server. */
class StrictIT {

    private static Sqs sqs;

    @BeforeAll
    static void start() {
        sqs = Sqs.on(SharedServer.STRICT.get());
    }

    @Test
    @Contract(value = "2.1", evidence = Evidence.RECORDED)
    void aDeletedQueueCannotBeRecreatedForAMinute() {
        String queue = sqs.standard();
        String name = Sqs.nameOf(queue);
        sqs.client.deleteQueue(request -> request.queueUrl(queue));

        assertError(
                400,
                "AWS.SimpleQueueService.QueueDeletedRecently",
                "You must wait 60 seconds after deleting a queue before you can create another with the same name.",
                () -> sqs.create(name, Map.of()));
        sqs.advanceClock(Duration.ofSeconds(61));
        assertThat(sqs.create(name, Map.of())).isEqualTo(queue);
    }

    @Test
    @Contract(
            value = {"2.5", "7.32"},
            evidence = Evidence.RECORDED)
    void aPurgedQueueCannotBePurgedAgainForAMinute() {
        String queue = sqs.standard();
        sqs.client.purgeQueue(request -> request.queueUrl(queue));

        assertError(
                403,
                "AWS.SimpleQueueService.PurgeQueueInProgress",
                "Only one PurgeQueue operation on " + Sqs.nameOf(queue) + " is allowed every 60 seconds.",
                () -> sqs.client.purgeQueue(request -> request.queueUrl(queue)));
        sqs.advanceClock(Duration.ofSeconds(61));
        sqs.client.purgeQueue(request -> request.queueUrl(queue));
    }

    /** A proxy may keep or remove its path prefix when it forwards a request. */
    @Test
    @Contract(value = "1.8", evidence = Evidence.ASSUMED)
    void thePathPrefixOfQueueUrlsIsOptionalInRequests() {
        String path = URI.create(sqs.standard()).getPath();
        RawSqs.Caller http = new RawSqs(sqs.server).as(Sqs.ACCOUNT, Sqs.REGION);

        for (String sent : List.of(path, path.substring("/queues".length()))) {
            assertThat(http.form(sent, "Action=SendMessage&MessageBody=hi").status())
                    .isEqualTo(200);
        }
        assertThat(http.form("/queues/", "Action=ListQueues").status()).isEqualTo(200);
    }

    @Test
    void queueUrlsBeginWithTheConfiguredBaseUrl() {
        assertThat(sqs.standard()).startsWith("https://q.example/queues/" + Sqs.ACCOUNT + "/");
    }
}
