package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.aliyun.mns.client.CloudTopic;
import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import com.aliyun.mns.model.SubscriptionMeta;
import com.oracle.bmc.queue.QueueAdminClient;
import com.oracle.bmc.queue.model.Queue;
import com.oracle.bmc.queue.model.QueueSummary;
import com.oracle.bmc.queue.model.UpdateQueueDetails;
import com.oracle.bmc.queue.requests.GetQueueRequest;
import com.oracle.bmc.queue.requests.ListQueuesRequest;
import com.oracle.bmc.queue.requests.UpdateQueueRequest;
import dev.polyqueue.api.aws.lambda.poll.PollerSupervisor;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.SmartLifecycle;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** Servers that were started with a queue file. */
@ExtendWith(OutputCaptureExtension.class)
@ResourceLock(Resources.SYSTEM_OUT)
@Order(1)
@Extended
class DeclaredQueuesIT {

    @TempDir
    private Path folder;

    private final TestDatabase database = TestPostgres.newDatabase();

    private TestServer start(Path file) {
        return TestServer.on(database, "polyqueue.queues=" + file);
    }

    @Test
    void theDocumentedQueueFileCreatesItsQueuesOnTheFirstStartOnly(CapturedOutput output) throws Exception {
        Path file = QueueFileFixture.file(folder, "queues.yaml", DocumentedExamples.yaml());
        try (TestServer server = start(file)) {
            assertSqs(server);
            assertOci(server);
            assertMns(server);
        }
        assertThat(output)
                .contains("Created SQS queue orders (" + file + ":5:7)")
                .contains("Created OCI consumer group large sums in billing (" + file)
                .contains("Created MNS subscription to-web to news (" + file)
                .contains("Applied " + file + ": 17 created, 0 changed, 0 unchanged");
        EarlyChange early = new EarlyChange();
        try (TestServer again = TestServer.with(EarlyChange.class, early, database, "polyqueue.queues=" + file)) {
            assertThat(early.polling).as("triggers before the file is applied").isFalse();
            assertThat(isPolling(again.beans())).isTrue();
            assertSqs(again);
            assertOci(again);
            assertMns(again);
        }
        assertThat(output)
                .contains("Applied " + file + ": 0 created, 0 changed, 17 unchanged")
                .doesNotContain("Changed ")
                .doesNotContain("differs from its declaration");
    }

    private static boolean isPolling(BeanFactory server) {
        return !server.getBean(PollerSupervisor.class).active("000000000000").isEmpty();
    }

    /** Does what another server's notification does, just before the files are applied. */
    private static final class EarlyChange implements SmartLifecycle, BeanFactoryAware {

        private BeanFactory server = new StaticListableBeanFactory();
        private boolean polling = true;

        @Override
        public void setBeanFactory(BeanFactory beans) {
            server = beans;
        }

        @Override
        public void start() {
            server.getBean(FunctionRegistry.class).refresh();
            polling = isPolling(server);
        }

        @Override
        public void stop() {}

        @Override
        public boolean isRunning() {
            return false;
        }

        @Override
        public int getPhase() {
            return 0;
        }
    }

    private static void assertSqs(TestServer server) {
        try (SqsClient sqs = SdkClients.sqs(server.url(), "x", "us-east-1");
                SqsClient other = SdkClients.sqs(server.url(), "123456789012", "eu-west-1")) {
            assertThat(sqs.listQueues().queueUrls())
                    .containsExactly(
                            server.url() + "/000000000000/invoices",
                            server.url() + "/000000000000/orders",
                            server.url() + "/000000000000/orders-audit",
                            server.url() + "/000000000000/orders-dead");
            String orders = sqs.getQueueUrl(queue -> queue.queueName("orders")).queueUrl();
            assertThat(SdkClients.attributes(sqs, orders))
                    .containsEntry(QueueAttributeName.VISIBILITY_TIMEOUT, "60")
                    .containsEntry(QueueAttributeName.RECEIVE_MESSAGE_WAIT_TIME_SECONDS, "20")
                    .containsEntry(
                            QueueAttributeName.REDRIVE_POLICY,
                            "{\"deadLetterTargetArn\":\"arn:aws:sqs:us-east-1:000000000000:orders-dead\","
                                    + "\"maxReceiveCount\":5}");
            assertThat(sqs.listQueueTags(queue -> queue.queueUrl(orders)).tags())
                    .isEqualTo(Map.of("team", "shop"));
            assertThat(SdkClients.attributes(sqs, server.url() + "/000000000000/orders-dead"))
                    .containsEntry(QueueAttributeName.MESSAGE_RETENTION_PERIOD, "1209600");
            String payments =
                    other.getQueueUrl(queue -> queue.queueName("payments.fifo")).queueUrl();
            assertThat(SdkClients.attributes(other, payments))
                    .containsEntry(QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true")
                    .hasEntrySatisfying(
                            QueueAttributeName.POLICY,
                            policy -> assertThat(policy).startsWith("{\"Version\":\"2012-10-17\",\"Statement\":[{"));
        }
    }

    private static void assertOci(TestServer server) {
        try (QueueAdminClient admin = Clients.admin(server.url())) {
            Queue billing = billing(admin);
            assertThat(billing.getVisibilityInSeconds()).isEqualTo(45);
            assertThat(billing.getTimeoutInSeconds()).isEqualTo(10);
            assertThat(billing.getRetentionInSeconds()).isEqualTo(3600);
            assertThat(billing.getChannelConsumptionLimit()).isEqualTo(50);
            assertThat(billing.getDeadLetterQueueDeliveryCount()).isEqualTo(4);
            assertThat(billing.getFreeformTags()).isEqualTo(Map.of("team", "shop"));
            assertThat(billing.getDefinedTags()).isEqualTo(Map.of("costs", Map.of("center", 42)));
            assertThat(billing.getLifecycleState()).isEqualTo(Queue.LifecycleState.Active);
        }
    }

    private static Queue billing(QueueAdminClient admin) {
        List<QueueSummary> queues = admin.listQueues(
                        ListQueuesRequest.builder().compartmentId("shop").build())
                .getQueueCollection()
                .getItems();
        assertThat(queues).extracting(QueueSummary::getDisplayName).containsExactly("billing");
        return admin.getQueue(
                        GetQueueRequest.builder().queueId(queues.get(0).getId()).build())
                .getQueue();
    }

    private static void assertMns(TestServer server) throws Exception {
        MNSClient mns = Mns.client(server.url(), SignVersion.V2);
        try {
            assertThat(mns.getQueueRef("mails").getAttributes().getVisibilityTimeout())
                    .isEqualTo(120L);
            assertThat(mns.getQueueRef("mails").getAttributes().getPollingWaitSeconds())
                    .isEqualTo(10);
            CloudTopic news = mns.getTopicRef("news");
            assertThat(news.getAttribute().getMaxMessageSize()).isEqualTo(32768L);
            SubscriptionMeta toMails = news.getSubscriptionAttr("to-mails");
            assertThat(toMails.getFilterTag()).isEqualTo("urgent");
            assertThat(toMails.getNotifyContentFormat()).isEqualTo(SubscriptionMeta.NotifyContentFormat.SIMPLIFIED);
            assertThat(news.getSubscriptionAttr("to-web").getNotifyStrategy())
                    .isEqualTo(SubscriptionMeta.NotifyStrategy.EXPONENTIAL_DECAY_RETRY);
        } finally {
            mns.close();
        }
    }

    @Test
    void startupAppliesOnlyTheChangesToTheQueueFile(CapturedOutput output) throws Exception {
        assertThat(DocumentedExamples.yaml()).contains("\nname: shop\n"); // so a subscription can move
        Path first = QueueFileFixture.file(folder, "queues.yaml", DocumentedExamples.yaml());
        try (TestServer server = start(first);
                SqsClient sqs = SdkClients.sqs(server.url(), "x", "us-east-1");
                QueueAdminClient admin = Clients.admin(server.url())) {
            String orders = server.url() + "/000000000000/orders";
            sqs.setQueueAttributes(queue -> queue.queueUrl(orders)
                    .attributes(
                            Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "7", QueueAttributeName.DELAY_SECONDS, "3")));
            sqs.tagQueue(queue -> queue.queueUrl(orders).tags(Map.of("team", "billing", "own", "yes")));
            sqs.createQueue(queue -> queue.queueName("by-hand"));
            admin.updateQueue(UpdateQueueRequest.builder()
                    .queueId(billing(admin).getId())
                    .updateQueueDetails(UpdateQueueDetails.builder()
                            .visibilityInSeconds(7)
                            .customEncryptionKeyId("key")
                            .build())
                    .build());
        }
        Path second = QueueFileFixture.file(
                folder,
                "queues.yaml",
                DocumentedExamples.yaml()
                        .replace("retentionInSeconds: 3600", "retentionInSeconds: 7200")
                        .replace("deadLetterQueueDeliveryCount: 2", "deadLetterQueueDeliveryCount: 3")
                        .replace("PollingWaitSeconds: 10", "PollingWaitSeconds: 11")
                        .replace("DisplayName: Shop", "DisplayName: Store")
                        .replace("kind: [order]", "kind: [refund]")
                        .replace("localhost:9000", "localhost:9001")
                        .replace("FilterTag: urgent", "FilterTag: calm")
                        .replace("localhost:8080", "localhost:9090"));
        try (TestServer server = start(second);
                SqsClient sqs = SdkClients.sqs(server.url(), "x", "us-east-1");
                QueueAdminClient admin = Clients.admin(server.url())) {
            String orders = server.url() + "/000000000000/orders";
            assertThat(SdkClients.attributes(sqs, orders))
                    .containsEntry(QueueAttributeName.VISIBILITY_TIMEOUT, "7")
                    .containsEntry(QueueAttributeName.DELAY_SECONDS, "3");
            assertThat(sqs.listQueueTags(queue -> queue.queueUrl(orders)).tags())
                    .isEqualTo(Map.of("team", "billing", "own", "yes"));
            assertThat(sqs.getQueueUrl(queue -> queue.queueName("by-hand")).queueUrl())
                    .endsWith("/by-hand");
            assertThat(billing(admin).getVisibilityInSeconds()).isEqualTo(7);
            assertThat(billing(admin).getRetentionInSeconds()).isEqualTo(3600);
            assertThat(billing(admin).getCustomEncryptionKeyId()).isEqualTo("key");
        }
        assertThat(output)
                .contains(
                        "SQS queue orders differs from its declaration: VisibilityTimeout is 7 instead of 60, tag team is"
                                + " billing instead of shop.")
                .contains("OCI queue billing differs from its declaration: visibilityInSeconds is 7 instead of 45.")
                .contains(
                        "OCI queue billing differs from its declaration: retentionInSeconds is 3600 and cannot be changed to 7200;")
                .contains("Changed OCI consumer group large sums in billing: deadLetterQueueDeliveryCount 2 -> 3 ("
                        + second)
                .contains("Changed SNS topic events: DisplayName Shop -> Store (" + second)
                .contains(
                        ":000000000000:orders (sqs) to events: FilterPolicy {\"kind\":[\"order\"]} -> {\"kind\":[\"refund\"]} ("
                                + second)
                .contains(
                        "Changed Lambda function billing: endpoint http://localhost:9000/2015-03-31/functions/function/invocations -> http://localhost:9001/")
                .contains("Changed trigger from invoices to billing: FilterCriteria {\"Filters\":[{\"Pattern\":")
                .contains("Changed MNS queue mails: PollingWaitSeconds 10 -> 11 (" + second)
                .contains("Changed MNS subscription to-mails to news: FilterTag urgent -> calm (" + second)
                .contains("Created MNS subscription to-web to news (" + second)
                .contains("Applied " + second + ": 1 created, 7 changed, 9 unchanged, 1 removed");
    }

    @Test
    void aMissingDeadLetterQueueIsRefusedBeforeAnyQueueIsCreated() {
        Path file = QueueFileFixture.file(folder, "q.yaml", """
                sqs:
                  queues:
                    - {name: first}
                    - {name: second, deadLetterQueue: {name: elsewhere, maxReceiveCount: 2}}
                """);
        assertThatThrownBy(() -> start(file).close())
                .hasStackTraceContaining(
                        "q.yaml:4:39: the dead-letter queue elsewhere does not exist in this account and region");
        Path made = QueueFileFixture.file(folder, "made.yaml", "sqs: {queues: [{name: elsewhere}]}");
        try (TestServer server = start(made);
                SqsClient sqs = SdkClients.sqs(server.url(), "x", "us-east-1")) {
            assertThat(sqs.listQueues().queueUrls()).containsExactly(server.url() + "/000000000000/elsewhere");

            QueueFileFixture.apply(server, file);
            assertThat(sqs.listQueues().queueUrls()).hasSize(3);
        }
    }

    @Test
    @UsesExclusiveServer
    void anExistingOciQueueIsUsedForTheDeclaredOneOfTheSameName() {
        Path file = QueueFileFixture.file(
                folder, "q.yaml", "oci: {compartmentId: shop, queues: [{displayName: billing, timeoutInSeconds: 3}]}");
        TestServer server = SharedServer.EXCLUSIVE.get();
        try (QueueAdminClient admin = Clients.admin(server.url())) {
            String byHand = SdkClients.createOciQueue(admin, "billing", "shop");

            QueueFileFixture.apply(server, file);

            assertThat(billing(admin).getId()).isEqualTo(byHand);
            assertThat(billing(admin).getTimeoutInSeconds()).isEqualTo(3);
        }
    }

    @Test
    void queuesAreCreatedFromAnElasticMqFile(CapturedOutput output) {
        Path file = QueueFileFixture.file(folder, "elasticmq.conf", DocumentedExamples.elasticMq());
        try (TestServer server = start(file);
                SqsClient sqs = SdkClients.sqs(server.url(), "x", "eu-central-1")) {
            assertThat(sqs.listQueues().queueUrls())
                    .extracting(url -> url.substring(url.lastIndexOf('/') + 1))
                    .containsExactly("invoices.fifo", "uploads", "uploads-audit", "uploads-dead");
            String uploads =
                    sqs.getQueueUrl(queue -> queue.queueName("uploads")).queueUrl();
            assertThat(SdkClients.attributes(sqs, uploads))
                    .containsEntry(QueueAttributeName.VISIBILITY_TIMEOUT, "10")
                    .containsEntry(QueueAttributeName.DELAY_SECONDS, "5")
                    .hasEntrySatisfying(
                            QueueAttributeName.REDRIVE_POLICY,
                            policy -> assertThat(policy).contains(":uploads-dead\"", "\"maxReceiveCount\":3"));
            assertThat(sqs.listQueueTags(queue -> queue.queueUrl(uploads)).tags())
                    .isEqualTo(Map.of("team", "shop"));
        }
        assertThat(output).contains("Applied " + file + ": 4 created").doesNotContainPattern("WARN .*" + file);
    }
}
