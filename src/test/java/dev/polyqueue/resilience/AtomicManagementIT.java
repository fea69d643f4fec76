package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.aliyun.mns.client.CloudTopic;
import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.ServiceException;
import com.aliyun.mns.common.auth.SignVersion;
import com.aliyun.mns.model.SubscriptionMeta;
import com.aliyun.mns.model.TopicMeta;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;
import software.amazon.awssdk.services.sqs.model.SqsException;

/**
 * A change of what is managed that fails after its writes leaves nothing behind, neither in the database nor in a
 * cache.
 */
@Slow
@UsesExclusiveServer
class AtomicManagementIT {

    private static final String OCI_QUEUE = """
        {"displayName":"q","compartmentId":"c","capabilities":[{"type":"CONSUMER_GROUPS"}]}""";

    private static TestServer server;
    private static JdbcTemplate jdbc;
    private static RawOci oci;

    @BeforeAll
    static void createFunction() {
        server = SharedServer.EXCLUSIVE.get();
        jdbc = server.database().jdbc();
        oci = new RawOci(server.url());
        jdbc.execute("CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'injected'; END $$");
    }

    @AfterAll
    static void dropFunction() {
        jdbc.execute("DROP FUNCTION fail");
    }

    @Test
    void sqsCreateQueue() {
        try (SqsClient sqs = Clients.sqs(server.url())) {
            assertLeavesNoRow(
                    "change_counter",
                    () -> assertThatThrownBy(() -> sqs.createQueue(queue -> queue.queueName("half")))
                            .isInstanceOfSatisfying(
                                    SqsException.class,
                                    failure -> assertThat(failure.statusCode()).isEqualTo(500)));

            assertThatThrownBy(() -> sqs.getQueueUrl(queue -> queue.queueName("half")))
                    .isInstanceOf(QueueDoesNotExistException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"change_counter", "work_request"})
    void ociCreateQueue(String failingTable) {
        assertLeavesNoRow(
                failingTable,
                () -> assertThat(oci.post("/queues", OCI_QUEUE).status()).isEqualTo(500));
    }

    @ParameterizedTest
    @ValueSource(strings = {"change_counter", "work_request"})
    void createConsumerGroup(String failingTable) {
        String queue = oci.get("/workRequests/" + oci.post("/queues", OCI_QUEUE).accepted())
                .ok()
                .at("/resources/0/identifier")
                .stringValue();
        String group = "{\"displayName\":\"half\",\"queueId\":\"" + queue + "\"}";

        assertLeavesNoRow(
                failingTable,
                () -> assertThat(oci.post("/consumerGroups", group).status()).isEqualTo(500));

        assertThat(oci.get("/consumerGroups?queueId=" + queue).items()).hasSize(1);
        oci.post("/consumerGroups", group).accepted();
    }

    @Test
    void subscribe() throws Exception {
        MNSClient mns = Mns.client(server.url(), SignVersion.V2);
        try {
            TopicMeta name = new TopicMeta();
            name.setTopicName("topic");
            CloudTopic topic = mns.createTopic(name);
            SubscriptionMeta subscription = new SubscriptionMeta();
            subscription.setSubscriptionName("half");
            subscription.setEndpoint("http://127.0.0.1:1/");

            assertLeavesNoRow(
                    "change_counter",
                    () -> assertThatThrownBy(() -> topic.subscribe(subscription))
                            .isInstanceOf(ServiceException.class));

            assertThatThrownBy(() -> topic.getSubscriptionAttr("half"))
                    .isInstanceOfSatisfying(
                            ServiceException.class,
                            failure -> assertThat(failure.getErrorCode()).isEqualTo("SubscriptionNotExist"));
            topic.subscribe(subscription);
        } finally {
            mns.close();
        }
    }

    /**
     * A deferred trigger fails the commit of the transaction that writes the table, when everything has been written.
     * Every change writes the change counter.
     */
    private static void assertLeavesNoRow(String failingTable, Runnable failingRequest) {
        List<List<Map<String, Object>>> before = rows();
        jdbc.execute("CREATE CONSTRAINT TRIGGER fail AFTER INSERT OR UPDATE ON " + failingTable
                + " INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION fail()");
        try {
            failingRequest.run();
        } finally {
            jdbc.execute("DROP TRIGGER fail ON " + failingTable);
        }
        assertThat(rows()).isEqualTo(before);
    }

    private static List<List<Map<String, Object>>> rows() {
        return Stream.of("queue", "consumer_group", "topic", "subscription", "work_request")
                .map(table -> jdbc.queryForList("SELECT to_jsonb(t)::text FROM " + table + " t ORDER BY 1"))
                .toList();
    }
}
