package dev.polyqueue.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import org.junit.jupiter.api.Test;

/** The number of queues with their own series in Prometheus is limited. */
class BoundedIT {

    @Test
    @Slow
    void queuesBeyondTheConfiguredNumberShareOneSeries() {
        try (TestServer server = TestServer.start("polyqueue.metrics.queues=2", "polyqueue.metrics.refresh=0s")) {
            Requests requests = new Requests(server.url());
            for (String queue : new String[] {"a", "b", "c", "d"}) {
                requests.sqs("CreateQueue", "{'QueueName':'" + queue + "'}");
                requests.sqs("SendMessage", "{'QueueUrl':'" + queue + "','MessageBody':'x'}");
            }

            Scrape scrape = Scrape.of(server.url());

            assertThat(scrape.count("polyqueue_queue_messages", "state=\"visible\""))
                    .isEqualTo(3);
            assertThat(scrape.sum("polyqueue_queue_messages", "queue=\"a\"", "state=\"visible\""))
                    .isEqualTo(1);
            assertThat(scrape.sum("polyqueue_queue_messages", "queue=\"others\"", "state=\"visible\""))
                    .isEqualTo(2);
            assertThat(scrape.sum("polyqueue_sent_messages_total", "queue=\"others\""))
                    .isEqualTo(2);
            assertThat(scrape.sum("polyqueue_queues", "api=\"sqs\"")).isEqualTo(4);

            requests.oci("POST", "queues", "{'displayName':'late','compartmentId':'c'}");
            scrape = Scrape.of(server.url());
            assertThat(scrape.count("polyqueue_queue_info", "queue_name=")).isEqualTo(3);
            assertThat(scrape.names()).doesNotContain("polyqueue_consumer_group_messages");
        }
    }
}
