package dev.polyqueue.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.engine.message.search.QueueDepths.Depth;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The metrics for Prometheus match what happens in queues. */
@Slow
class QueueMetricsIT {

    private static TestServer server;
    private static Requests requests;

    @BeforeAll
    static void start() {
        server = TestServer.start("polyqueue.metrics.refresh=0s"); // not shared, because a test moves its clock
        requests = new Requests(server.url());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void metricsCountMessagesByStateAndByOperation() {
        requests.sqs("CreateQueue", "{'QueueName':'depth'}");
        requests.sqs("SendMessage", "{'QueueUrl':'depth','MessageBody':'gone'}");
        String handle = requests.sqs("ReceiveMessage", "{'QueueUrl':'depth','WaitTimeSeconds':5}")
                .at("/Messages/0/ReceiptHandle")
                .stringValue();
        requests.sqs("DeleteMessage", "{'QueueUrl':'depth','ReceiptHandle':'" + handle + "'}");
        requests.sqs("SendMessage", "{'QueueUrl':'depth','MessageBody':'hidden'}");
        requests.sqs("ReceiveMessage", "{'QueueUrl':'depth','WaitTimeSeconds':5}");
        requests.sqs("SendMessage", "{'QueueUrl':'depth','MessageBody':'later','DelaySeconds':900}");
        requests.sqs("SendMessage", "{'QueueUrl':'depth','MessageBody':'now'}");

        eventually(1, "polyqueue_queue_messages", "queue=\"depth\"", "state=\"visible\"");
        eventually(1, "polyqueue_queue_messages", "queue=\"depth\"", "state=\"in_flight\"");
        eventually(1, "polyqueue_queue_messages", "queue=\"depth\"", "state=\"delayed\"");
        eventually(4, "polyqueue_sent_messages_total", "queue=\"depth\"", "api=\"sqs\"");
        eventually(2, "polyqueue_received_messages_total", "queue=\"depth\"");
        eventually(1, "polyqueue_deleted_messages_total", "queue=\"depth\"");
        assertThat(Scrape.of(server.url()).sum("polyqueue_queue_oldest_message_age_seconds", "queue=\"depth\""))
                .isPositive();
    }

    @Test
    void metricsCountNoisyMessageGroups() {
        requests.sqs("CreateQueue", "{'QueueName':'fair','Attributes':{'VisibilityTimeout':'3600'}}");
        for (int i = 0; i < 30; i++) {
            requests.sqs("SendMessage", "{'QueueUrl':'fair','MessageBody':'x','MessageGroupId':'noisy'}");
        }
        for (int i = 0; i < 3; i++) {
            requests.sqs("ReceiveMessage", "{'QueueUrl':'fair','MaxNumberOfMessages':10}");
        }

        eventually(1, "polyqueue_queue_noisy_message_groups", "queue=\"fair\"");
    }

    @Test
    void metricsCountDuplicateFifoMessagesOnce() {
        requests.sqs("CreateQueue", "{'QueueName':'depth.fifo','Attributes':{'FifoQueue':'true'}}");
        String sent = "{'QueueUrl':'depth.fifo','MessageBody':'x','MessageGroupId':'g','MessageDeduplicationId':'d'}";
        requests.sqs("SendMessage", sent);
        requests.sqs("SendMessage", sent);

        eventually(1, "polyqueue_queue_messages", "queue=\"depth.fifo\"", "state=\"visible\"");
        eventually(1, "polyqueue_sent_messages_total", "queue=\"depth.fifo\"");
    }

    @Test
    void metricsCoverOciFifoQueues() {
        FifoQueue queue = FifoQueue.create(
                server, FifoQueue.newAccount(), "'visibilityInSeconds':600,'deadLetterQueueDeliveryCount':1");
        queue.put("a", "dead", "deleted", "held", "also held", "dead");
        queue.put("b", "free");
        List<FifoQueue.Received> batch = queue.get("a");
        queue.put("a", "held", "behind");
        queue.hide(batch.get(0), 0).ok();
        queue.delete(batch.get(1));
        assertThat(queue.deadLetters().get()).hasSize(1);
        queue.assertBusy("a");

        String label = "account=\"" + queue.account() + "\"";
        eventually(2, "polyqueue_queue_messages", label, "state=\"visible\"");
        eventually(2, "polyqueue_queue_messages", label, "state=\"in_flight\"");
        eventually(1, "polyqueue_queue_messages", label, "state=\"dead_letter\"");
        eventually(1, "polyqueue_queue_dead_letters", label);
        eventually(6, "polyqueue_sent_messages_total", label);
        eventually(5, "polyqueue_received_messages_total", label);
        eventually(1, "polyqueue_deleted_messages_total", label);
        eventually(1, "polyqueue_dead_lettered_messages_total", label);
        eventually(6, "oci_queue_messages_count_total", "resourceId=\"" + queue.id() + "\"", "direction=\"put\"");
        eventually(1, "polyqueue_requests_seconds_count", "action=\"GetMessages\"", "outcome=\"client_error\"");
        assertThat(server.bean(DepthCache.class)
                        .snapshot(Duration.ZERO)
                        .orElseThrow()
                        .depths())
                .filteredOn(depth -> depth.key().account().equals(queue.account()))
                .extracting(Depth::blockedMessageGroups)
                .containsExactly(1L);
    }

    @Test
    void metricsCountDeadLetteredAndMovedMessages() {
        requests.sqs("CreateQueue", "{'QueueName':'dead'}");
        requests.sqs(
                "CreateQueue",
                "{'QueueName':'source','Attributes':{'RedrivePolicy':"
                        + "'{\\'deadLetterTargetArn\\':\\'arn:aws:sqs:us-east-1:000000000000:dead\\',"
                        + "\\'maxReceiveCount\\':1}'}}");
        requests.sqs("SendMessage", "{'QueueUrl':'source','MessageBody':'x'}");
        requests.sqs("ReceiveMessage", "{'QueueUrl':'source','WaitTimeSeconds':5,'VisibilityTimeout':0}");
        requests.sqs("ReceiveMessage", "{'QueueUrl':'source'}");
        eventually(1, "polyqueue_dead_lettered_messages_total", "queue=\"source\"");
        eventually(1, "polyqueue_queue_dead_letters", "queue=\"dead\"");

        requests.sqs("StartMessageMoveTask", "{'SourceArn':'arn:aws:sqs:us-east-1:000000000000:dead'}");

        eventually(1, "polyqueue_moved_messages_total", "queue=\"dead\"");
        eventually(1, "polyqueue_queue_messages", "queue=\"source\"");
        eventually(0, "polyqueue_queue_dead_letters", "queue=\"dead\"");
        eventually(0, "polyqueue_queue_dead_letters", "queue=\"source\"");
    }

    @Test
    void deadLettersAreCountedAsLongAsTheyRemain() {
        String account = "139500000001";
        requests.declare(account, """
                sqs:
                  queues:
                    - {name: orders, deadLetterQueue: {name: failed, maxReceiveCount: 1}}
                    - {name: failed}
                    - {name: unpublished}
                sns:
                  topics:
                    - name: news
                      subscriptions: [{queue: orders, deadLetterQueue: unpublished}]
                """);
        String orders = "'QueueUrl':'%s/%s/orders'".formatted(server.url(), account);
        requests.sqs("SendMessage", "{" + orders.replace("orders", "unpublished") + ",'MessageBody':'x'}");
        requests.sqs("SendMessage", "{" + orders + ",'MessageBody':'x'}");
        requests.sqs("ReceiveMessage", "{" + orders + ",'VisibilityTimeout':0}");
        requests.sqs("ReceiveMessage", "{" + orders + "}");
        eventually(1, "polyqueue_queue_dead_letters", account, "queue=\"unpublished\"");

        requests.sqs("DeleteQueue", "{" + orders + "}");

        await().until(() -> Scrape.of(server.url()).count("polyqueue_queue_dead_letters", account) == 2);
        eventually(1, "polyqueue_queue_dead_letters", account, "queue=\"failed\"");
    }

    @Test
    void gaugesShowWhatIsPaused() {
        String account = "139400000001";
        requests.declare(account, """
                sqs: {queues: [{name: mails}]}
                oci:
                  compartmentId: shop
                  queues:
                    - displayName: orders
                      capabilities: [{type: CONSUMER_GROUPS}]
                      consumerGroups: [{displayName: billing}]""");
        HttpRequest.Builder pause =
                Http.request(server.url() + "/_polyqueue/queues/orders/pause?group=billing&account=" + account);

        Http.send(pause.PUT(BodyPublishers.noBody()));
        eventually(1, "polyqueue_consumer_group_paused", account, "consumer_group_name=\"billing\"");
        eventually(1, "polyqueue_consumer_group_paused", account);
        eventually(1, "polyqueue_queue_paused", account, "api=\"oci\"");
        eventually(1, "polyqueue_queue_paused", account);

        Http.send(pause.DELETE());
        eventually(0, "polyqueue_queue_paused", account);
    }

    @Test
    void metricsShowTheProgressOfMoveTasks() {
        requests.sqs("CreateQueue", "{'QueueName':'slowly-dead'}");
        requests.sqs("CreateQueue", "{'QueueName':'elsewhere'}");
        requests.sqs(
                "CreateQueue",
                "{'QueueName':'slow-source','Attributes':{'RedrivePolicy':"
                        + "'{\\'deadLetterTargetArn\\':\\'arn:aws:sqs:us-east-1:000000000000:slowly-dead\\',"
                        + "\\'maxReceiveCount\\':1}'}}");
        for (int i = 0; i < 50; i++) {
            requests.sqs("SendMessage", "{'QueueUrl':'slowly-dead','MessageBody':'x'}");
        }

        requests.sqs(
                "StartMessageMoveTask",
                "{'SourceArn':'arn:aws:sqs:us-east-1:000000000000:slowly-dead','MaxNumberOfMessagesPerSecond':1,"
                        + "'DestinationArn':'arn:aws:sqs:us-east-1:000000000000:elsewhere'}");

        eventually(50, "polyqueue_move_task_messages", "queue=\"slowly-dead\"");
        await().until(() ->
                Scrape.of(server.url()).sum("polyqueue_move_task_moved_messages", "queue=\"slowly-dead\"") > 0);
    }

    @Test
    void metricsCountExpiredMessages() {
        requests.sqs("CreateQueue", "{'QueueName':'short','Attributes':{'MessageRetentionPeriod':'60'}}");
        requests.sqs("SendMessage", "{'QueueUrl':'short','MessageBody':'x'}");
        requests.sqs(
                "CreateQueue",
                "{'QueueName':'short.fifo','Attributes':{'FifoQueue':'true',"
                        + "'MessageRetentionPeriod':'60','ContentBasedDeduplication':'true'}}");
        requests.sqs("SendMessage", "{'QueueUrl':'short.fifo','MessageBody':'x','MessageGroupId':'g'}");

        server.bean(ClockRegistry.class).advance("000000000000", Duration.ofSeconds(61));

        eventually(1, "polyqueue_expired_messages_total", "queue=\"short\"");
        eventually(1, "polyqueue_expired_messages_total", "queue=\"short.fifo\"");
    }

    @Test
    void metricsCountMessagesThatNoConsumerGroupReceives() {
        requests.oci(
                "POST",
                "queues",
                "{'displayName':'dropping','compartmentId':'c','capabilities':[{'type':'CONSUMER_GROUPS',"
                        + "'isPrimaryConsumerGroupEnabled':false}]}");
        String queue = requests.oci("GET", "queues?displayName=dropping", "")
                .at("/items/0/id")
                .stringValue();
        requests.oci("POST", "queues/" + queue + "/messages", "{'messages':[{'content':'a'},{'content':'b'}]}");

        String label = "queue=\"" + queue.replaceFirst(".*\\.", "") + "\"";

        eventually(2, "polyqueue_dropped_messages_total", label, "api=\"oci\"");
        eventually(2, "polyqueue_sent_messages_total", label);
        eventually(2, "oci_queue_dropped_messages_count_total", "resourceId=\"" + queue + "\"");
    }

    @Test
    void metricsSayWhichConsumerGroupIsBehind() {
        requests.oci(
                "POST",
                "queues",
                "{'displayName':'fanned','compartmentId':'c','deadLetterQueueDeliveryCount':1,"
                        + "'capabilities':[{'type':'CONSUMER_GROUPS'}]}");
        String queue = requests.oci("GET", "queues?displayName=fanned", "")
                .at("/items/0/id")
                .stringValue();
        requests.oci("POST", "consumerGroups", "{'displayName':'billing','queueId':'" + queue + "'}");
        requests.oci("POST", "queues/" + queue + "/messages", "{'messages':[{'content':'a'},{'content':'b'}]}");
        for (int i = 0; i < 2; i++) { // the second one dead-letters them
            requests.oci("GET", "queues/" + queue + "/messages?limit=2&visibilityInSeconds=600&timeoutInSeconds=0", "")
                    .at("/messages")
                    .forEach(message -> requests.oci(
                            "PUT",
                            "queues/" + queue + "/messages/"
                                    + message.at("/receipt").stringValue(),
                            "{'visibilityInSeconds':0}"));
        }

        String id = "queue=\"" + queue.replaceFirst(".*\\.", "") + "\"";
        String name = "queue_name=\"fanned\"";
        String billing = "consumer_group_name=\"billing\"";
        String primary = "consumer_group_name=\"primary\"";
        eventually(2, "polyqueue_consumer_group_messages", id, name, billing, "state=\"visible\"");
        eventually(2, "polyqueue_consumer_group_messages", id, primary, "state=\"dead_letter\"");
        eventually(4, "polyqueue_consumer_group_messages", id);
        eventually(4, "polyqueue_queue_messages", id);
        Scrape scrape = Scrape.of(server.url());
        String age = "polyqueue_consumer_group_oldest_message_age_seconds";
        assertThat(scrape.count(age, id)).isEqualTo(2);
        assertThat(scrape.sum(age, id, billing)).isPositive();
        assertThat(scrape.sum(age, id, primary)).isZero();
        assertThat(scrape.count("polyqueue_queue_messages", "queue_name")).isZero();
        assertThat(scrape.count(age, "api=\"sqs\"")).isZero();
    }

    @Test
    void theInfoMetricFollowsAQueuesDisplayName() {
        requests.sqs("CreateQueue", "{'QueueName':'plain'}");
        requests.oci("POST", "queues", "{'displayName':'before','compartmentId':'c'}");
        String queue = requests.oci("GET", "queues?displayName=before", "")
                .at("/items/0/id")
                .stringValue();
        String id = "queue=\"" + queue.replaceFirst(".*\\.", "") + "\"";
        eventually(1, "polyqueue_queue_info", "queue=\"plain\"", "queue_name=\"plain\"");
        eventually(1, "polyqueue_queue_info", id, "queue_name=\"before\"");

        requests.oci("PUT", "queues/" + queue, "{'displayName':'a \\'quoted\\' name'}");

        eventually(1, "polyqueue_queue_info", id, "queue_name=\"a \\\"quoted\\\" name\"");
        eventually(1, "polyqueue_queue_info", id);
    }

    @Test
    void metricsCountRequestsByActionAndOutcome() {
        requests.sqs("GetQueueUrl", "{'QueueName':'nowhere'}");
        requests.sqs("Nonsense", "{}");
        requests.oci("GET", "nonsense", "");
        requests.oci("GET", "queues?limit=0", "");
        requests.mns("GET", "/nonsense", "");
        requests.mns("PUT", "/queues/timed", "");
        requests.mns("POST", "/queues/timed/messages", "<Message><MessageBody>x</MessageBody></Message>");
        requests.mns(
                "POST",
                "/queues/timed/messages",
                "<Messages><Message><MessageBody>x</MessageBody></Message><Message/></Messages>");
        requests.mns("GET", "/queues/timed/messages?numOfMessages=17", "");
        requests.mns("GET", "/queues/timed/messages?peekonly=true", "");
        requests.mns("DELETE", "/queues/timed/messages?ReceiptHandle=garbage", "");
        requests.mns("DELETE", "/queues/timed/messages", "<ReceiptHandles/>");

        Scrape scrape = Scrape.of(server.url());
        String count = "polyqueue_requests_seconds_count";

        eventually(1, count, "action=\"GetQueueUrl\"", "api=\"sqs\"", "outcome=\"client_error\"");
        eventually(1, count, "action=\"unknown\"", "api=\"sqs\"", "outcome=\"client_error\"");
        eventually(1, count, "action=\"unknown\"", "api=\"oci\"", "outcome=\"client_error\"");
        eventually(1, count, "action=\"ListQueues\"", "api=\"oci\"", "outcome=\"client_error\"");
        eventually(1, count, "action=\"unknown\"", "api=\"mns\"", "outcome=\"client_error\"");
        eventually(1, count, "action=\"CreateQueue\"", "api=\"mns\"", "outcome=\"success\"");
        eventually(1, count, "action=\"SendMessage\"", "api=\"mns\"", "outcome=\"success\"");
        eventually(1, count, "action=\"BatchSendMessage\"", "api=\"mns\"", "outcome=\"server_error\"");
        eventually(1, count, "action=\"BatchReceiveMessage\"", "api=\"mns\"", "outcome=\"client_error\"");
        eventually(1, count, "action=\"PeekMessage\"", "api=\"mns\"", "outcome=\"success\"");
        eventually(1, count, "action=\"DeleteMessage\"", "api=\"mns\"", "outcome=\"client_error\"");
        eventually(1, count, "action=\"BatchDeleteMessage\"", "api=\"mns\"", "outcome=\"client_error\"");
        eventually(8, count, "api=\"mns\"");
        assertThat(scrape.values().keySet())
                .noneMatch(series -> series.toLowerCase(Locale.ROOT).contains("nonsense"));
    }

    @Test
    void metricsCoverBatchesAndConnectionPools() {
        requests.sqs("CreateQueue", "{'QueueName':'batches'}");
        requests.sqs("SendMessage", "{'QueueUrl':'batches','MessageBody':'x'}");

        Scrape scrape = Scrape.of(server.url());

        assertThat(scrape.sum("polyqueue_batch_requests_total", "executor=\"writer-1\""))
                .isPositive();
        assertThat(scrape.sum("polyqueue_batch_seconds_total", "executor=\"writer-1\""))
                .isPositive();
        assertThat(scrape.sum("hikaricp_connections", "pool=\"polyqueue\"")).isPositive();
        eventually(20, "hikaricp_connections_max", "pool=\"polyqueue\"");
    }

    /**
     * Waits for the value, because message counts are cached and a queue gets its own series only once it was counted.
     */
    private static void eventually(double expected, String name, String... labels) {
        await().untilAsserted(() ->
                assertThat(Scrape.of(server.url()).sum(name, labels)).isEqualTo(expected));
    }
}
