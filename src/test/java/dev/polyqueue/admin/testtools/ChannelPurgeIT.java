package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.values;
import static org.assertj.core.api.Assertions.assertThat;

import com.oracle.bmc.queue.model.MessageMetadata;
import com.oracle.bmc.queue.model.PurgeQueueDetails;
import com.oracle.bmc.queue.model.PutMessagesDetails;
import com.oracle.bmc.queue.model.PutMessagesDetailsEntry;
import com.oracle.bmc.queue.requests.DeleteQueueRequest;
import com.oracle.bmc.queue.requests.PurgeQueueRequest;
import com.oracle.bmc.queue.requests.PutMessagesRequest;
import com.oracle.bmc.queue.responses.PurgeQueueResponse;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The events of a purge that names OCI channels. */
class ChannelPurgeIT {

    /** On other servers, a blocked purge soon starts over, and then deletes newer messages too. */
    private final TestServer server = SharedServer.STRICT.get();

    private final CreatedAccount test = CreatedAccount.on(server, """
            oci:
              compartmentId: shop
              queues:
                - displayName: jobs
                  capabilities: [{type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: true}]
                  consumerGroups: [{displayName: audit}]
            """);
    private final String jobs = test.ocid("jobs");

    @AfterEach
    void closeClients() {
        test.close();
    }

    @Test
    void onlyTheChannelsMessagesInThePurgedConsumerGroupAreGone() {
        putToChannel("eu");
        putToChannel("us");
        test.put(jobs, "no channel");

        purgeChannels("us", "asia");

        assertThat(purged("")).containsExactly("us");
        test.ociAdmin.deleteQueue(DeleteQueueRequest.builder().queueId(jobs).build());
        assertThat(purged("&consumerGroup=primary&atLeast=3&wait=60s")).containsExactly("us", "eu", "no channel");
        assertThat(purged("&consumerGroup=audit")).containsExactly("eu", "us", "no channel");
    }

    @Test
    void aMessageThatIsPutDuringThePurgeIsNotRecordedAsPurged() {
        putToChannel("us");
        long queueId = server.bean(QueueService.class)
                .ofAccount(test.tools.number)
                .get(0)
                .id();
        CompletableFuture<?> purge;
        try (HeldLock other = HeldLock.on(server.database(), "delivery WHERE queue_id = " + queueId)) {
            purge = other.block(() -> purgeChannels("us"));

            putToChannel("us");
        }
        purge.join();

        assertThat(purged("")).hasSize(1);
    }

    private PurgeQueueResponse purgeChannels(String... channels) {
        return test.ociAdmin.purgeQueue(PurgeQueueRequest.builder()
                .queueId(jobs)
                .purgeQueueDetails(PurgeQueueDetails.builder()
                        .purgeType(PurgeQueueDetails.PurgeType.Normal)
                        .channelIds(List.of(channels))
                        .build())
                .build());
    }

    private List<String> purged(String query) {
        return values(test.tools.get("events?queue=jobs&type=purged" + query), "body");
    }

    private void putToChannel(String channel) {
        PutMessagesDetailsEntry entry = PutMessagesDetailsEntry.builder()
                .content(channel)
                .metadata(MessageMetadata.builder().channelId(channel).build())
                .build();
        test.oci.putMessages(PutMessagesRequest.builder()
                .queueId(jobs)
                .putMessagesDetails(
                        PutMessagesDetails.builder().messages(List.of(entry)).build())
                .build());
    }
}
