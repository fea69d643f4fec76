package dev.polyqueue.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import com.aliyun.mns.model.Message;
import com.aliyun.mns.model.QueueMeta;
import dev.polyqueue.api.aws.OwnerResolver;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.Subscription;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** A start applies the changes to a queue file, and nothing else. */
class FileEditsIT extends RestartFixture {

    /** The lines that begin with {@code +} are optional. */
    private static final String FILE = """
             sqs:
               queues:
                 - name: dead
            +      RedriveAllowPolicy: {redrivePermission: allowAll}
            +      SqsManagedSseEnabled: false
                 - name: jobs
                 - name: next
                 - name: orders
            +      DelaySeconds: 1
            +      MaximumMessageSize: 2048
            +      MessageRetentionPeriod: 600
            +      ReceiveMessageWaitTimeSeconds: 2
            +      VisibilityTimeout: 77
            +      KmsMasterKeyId: key
            +      KmsDataKeyReusePeriodSeconds: 99
            +      Policy: {Version: "2012-10-17", Statement: [{Effect: Allow, Principal: "*", Action: "sqs:*"}]}
            +      deadLetterQueue: {name: dead, maxReceiveCount: 2}
            +      copyTo: jobs
            +      moveTo: next
            +      tags: {team: shop}
                 - name: pay.fifo
                   FifoQueue: true
            +      ContentBasedDeduplication: true
            +      DeduplicationScope: messageGroup
            +      FifoThroughputLimit: perMessageGroupId
             sns:
               topics:
                 - name: events
            +      DisplayName: Shop
            +      MaximumMessageSize: 2048
            +      SignatureVersion: 2
            +      TracingConfig: Active
            +      Policy: {Statement: [{Effect: Allow, Principal: "*", Action: "sns:Publish", Resource: "*"}]}
            +      DeliveryPolicy: {http: {disableSubscriptionOverrides: true}}
            +      tags: {team: shop}
                   subscriptions:
            +        - function: billing
                     - queue: orders
            +          RawMessageDelivery: true
            +          FilterPolicyScope: MessageBody
            +          FilterPolicy: {order: {kind: [a]}}
            +          deadLetterQueue: dead
                     - Protocol: http
                       Endpoint: http://user:hunter2@localhost:9/hook
            +          DeliveryPolicy: {healthyRetryPolicy: {numRetries: 5, minDelayTarget: 1, maxDelayTarget: 60}}
                 - name: events.fifo
                   FifoTopic: true
            +      ContentBasedDeduplication: true
            +      FifoThroughputScope: MessageGroup
            +      ArchivePolicy: {MessageRetentionPeriod: 3}
             lambda:
               functions:
                 - name: billing
            +      endpoint: http://localhost:9/hunter2
            +      concurrency: 2
            +      Timeout: 9
            +      allowEmptyAnswer: true
                   triggers:
            +        - queue: jobs
                     - queue: orders
            +          Enabled: false
            +          BatchSize: 50
            +          MaximumBatchingWindowInSeconds: 3
            +          FunctionResponseTypes: [ReportBatchItemFailures]
            +          FilterCriteria: {Filters: [{Pattern: {body: {kind: [a]}}}]}
            +          ScalingConfig: {MaximumConcurrency: 3}
            +          KMSKeyArn: key
            +          MetricsConfig: {Metrics: [EventCount]}
            +          ProvisionedPollerConfig: {MinimumPollers: 2}
            +          Tags: {team: shop}
             oci:
               compartmentId: shop
               queues:
                 - displayName: plain
            +      capabilities: [{type: CONSUMER_GROUPS}, {type: LARGE_MESSAGES}]
                 - displayName: bills
            +      visibilityInSeconds: 45
            +      timeoutInSeconds: 10
            +      deadLetterQueueDeliveryCount: 4
            +      channelConsumptionLimit: 50
            +      customEncryptionKeyId: key
            +      freeformTags: {team: shop}
            +      definedTags: {costs: {center: 42}}
                   capabilities: [{type: CONSUMER_GROUPS}]
                   consumerGroups:
                     - displayName: audit
            +          filter: ":amount = 1"
            +          isEnabled: false
            +          deadLetterQueueDeliveryCount: 2
            +          freeformTags: {team: shop}
            +          definedTags: {costs: {center: 42}}
             mns:
               queues:
                 - name: failed
                 - name: mails
            +      DelaySeconds: 1
            +      MaximumMessageSize: 2048
            +      MessageRetentionPeriod: 600
            +      VisibilityTimeout: 77
            +      PollingWaitSeconds: 2
            +      LoggingEnabled: true
            +      DlqPolicy: {DeadLetterTargetQueue: failed, MaxReceiveCount: 3}
            +      tags: {team: shop}
               topics:
                 - name: news
            +      MaximumMessageSize: 2048
            +      LoggingEnabled: true
            +      tags: {team: shop}
                   subscriptions:
            +        - {name: gone, Endpoint: "acs:mns:cn-local:1:queues/failed"}
                     - name: web
                       Endpoint: http://localhost:9/hunter2
            +          NotifyStrategy: EXPONENTIAL_DECAY_RETRY
            +          FilterTag: urgent
            +          DlqPolicy: {DeadLetterTargetQueue: failed}
            """;

    static final String FULL = FILE.replaceAll("(?m)^.", "");
    static final String BARE = FILE.replaceAll("(?m)^\\+.*\n", "").replaceAll("(?m)^.", "");

    /** Takes a retention for both queues, as in {@code ", MessageRetentionPeriod: 60"}. */
    private static final String QUEUES = NAMED + "sqs: {queues: [{name: q%1$s}]}\nmns: {queues: [{name: q%1$s}]}";

    @AutoClose
    private final SqsClient sqs = SdkClients.sqs(server.url(), "x", "us-east-1");

    @AutoClose
    private final SnsClient sns = Sns.client(server.url(), "x", "x", "us-east-1");

    @AutoClose
    private final MNSClient mns = Mns.client(server.url(), SignVersion.V2);

    private String url(String queue) {
        return server.url() + "/000000000000/" + queue;
    }

    private static String retention(int seconds) {
        return QUEUES.formatted(", MessageRetentionPeriod: " + seconds);
    }

    private void assertRetention(long seconds) throws Exception {
        assertThat(SdkClients.attributes(sqs, url("q")))
                .containsEntry(QueueAttributeName.MESSAGE_RETENTION_PERIOD, Long.toString(seconds));
        assertThat(mns.getQueueRef("q").getAttributes().getMessageRetentionPeriod())
                .isEqualTo(seconds);
    }

    private void sendBacklog() throws Exception {
        sqs.sendMessage(message -> message.queueUrl(url("q")).messageBody("backlog"));
        mns.getQueueRef("q").putMessage(new Message("backlog"));
    }

    /** Changes many values at once, as a test does, which leaves the records alone. */
    private void upload(String text) {
        DeclaredQueues files = server.bean(DeclaredQueues.class);
        files.apply(files.of(Upload.of(text), AccountMapping.AS_DECLARED).declarations());
    }

    @Test
    void addedValuesAreSetAndRemovedOnesAreResetInEveryApi() {
        start(NAMED + FULL);
        String full = state();
        emptyServer();
        start(NAMED + BARE);
        String bare = state();

        assertThat(start(NAMED + FULL)).doesNotContain(DIFFERS);
        assertThat(state()).isEqualTo(full).isNotEqualTo(bare);
        assertThat(start(NAMED + FULL)).contains("0 created, 0 changed").doesNotContain(DIFFERS, "Removed");

        assertThat(start(NAMED + BARE))
                .contains("Removed trigger from jobs to billing", "Removed MNS subscription gone to news", "3 removed")
                .doesNotContain(DIFFERS);
        assertThat(state()).isEqualTo(bare);
    }

    @Test
    void whatOthersHaveAddedSurvivesARestartInEveryApi() {
        start(BARE);
        upload(FULL);
        String changed = state();

        assertThat(start(BARE)).contains("0 created, 0 changed").doesNotContain("Removed");
        assertThat(state()).isEqualTo(changed);
    }

    @Test
    void declaredValuesThatOthersHaveChangedSurviveARestartWithOneLineEach() {
        start(FULL);
        upload(FULL.replace(": 77", ": 78")
                .replace("Shop", "Store")
                .replace("[a]", "[b]")
                .replace(": 45", ": 46")
                .replace("= 1", "= 2")
                .replace("2048", "4096")
                .replace("concurrency: 2", "concurrency: 3")
                .replace("urgent", "calm"));
        String changed = state();

        String log = start(FULL);

        assertThat(state()).isEqualTo(changed);
        assertThat(log.lines().filter(line -> line.contains(DIFFERS))).hasSize(10);
        assertThat(start(FULL.replace("DelaySeconds: 1", "DelaySeconds: 3"))).contains("0 created, 2 changed");
        assertThat(state()).isEqualTo(changed.replace("DelaySeconds: 1", "DelaySeconds: 3"));
    }

    @Test
    void aRetentionRaisedThroughTheApiStaysUntilTheFileChangesIt() throws Exception {
        start(retention(60));
        sqs.setQueueAttributes(queue ->
                queue.queueUrl(url("q")).attributes(Map.of(QueueAttributeName.MESSAGE_RETENTION_PERIOD, "3600")));
        QueueMeta longer = new QueueMeta();
        longer.setQueueName("q");
        longer.setMessageRetentionPeriod(3600L);
        mns.getQueueRef("q").setAttributes(longer);

        assertThat(start(retention(60))).contains("MessageRetentionPeriod is 3600 instead of 60");
        assertRetention(3600);

        sendBacklog();
        start(retention(120));
        assertRetention(120);
    }

    @Test
    void aRemovedRetentionIsNeverShortened() throws Exception {
        start(retention(600_000));
        start(QUEUES.formatted(""));
        assertRetention(600_000);
    }

    @Test
    void withoutARecordTheRetentionIsShortenedOnlyInEmptyQueues() throws Exception {
        start(retention(7200));
        forgetRecords();
        start(retention(3600));
        assertRetention(3600);

        sendBacklog();
        forgetRecords();
        assertThat(start(QUEUES.formatted(", MessageRetentionPeriod: 60, DelaySeconds: 5")))
                .contains("DelaySeconds 0 -> 5", "MessageRetentionPeriod is 3600 instead of 60");
        start(retention(60));
        assertRetention(3600);
    }

    @Test
    void anOldServerInARollingDeploymentLetsNoMessageExpire() throws Exception {
        start(retention(60));
        start(retention(3600));
        sendBacklog();

        start(retention(60));

        assertRetention(3600);
    }

    @Test
    void anArchiveWithMessagesIsShortenedOnlyByAnEdit() {
        String file = NAMED + """
                sqs: {queues: [{name: q, archive: %1$s}]}
                oci: {compartmentId: shop, queues: [{displayName: q, archive: %1$s}]}
                mns: {queues: [{name: q, archive: %1$s}]}
                """;
        start(file.formatted("9d"));
        forgetRecords();
        start(file.formatted("1h"));
        assertArchives("1h");
        start(file.formatted("7d"));
        fillWeekLongArchives();

        assertThat(start(file.formatted("1h"))).as("a branch switch").contains("archive is 7d instead of 1h");
        assertArchives("7d");

        forgetRecords();
        start(file.formatted("2h"));
        assertArchives("7d");

        start(file.formatted("3h"));
        assertArchives("3h");
    }

    private void assertArchives(String period) {
        assertThat(state().lines().filter(line -> line.endsWith("archive: " + period)))
                .hasSize(3);
    }

    @Test
    void aMovedTriggerOrSubscriptionLeavesItsOldQueue() {
        String file = """
                name: shop
                sqs: {queues: [{name: a}, {name: b}, {name: c}, {name: d}]}
                sns: {topics: [{name: t, subscriptions: [{queue: %1$s}]}]}
                lambda: {functions: [{name: f, triggers: [{queue: %2$s}]}]}
                mns:
                  queues: [{name: a}, {name: b}]
                  topics: [{name: t, subscriptions: [{name: s, Endpoint: "acs:mns:cn-local:1:queues/%1$s"}]}]
                """;
        start(file.formatted("b", "d"));
        String moved = state();
        emptyServer();
        start(file.formatted("a", "c"));

        start(file.formatted("b", "d"));

        assertThat(state()).isEqualTo(moved);
        sns.publish(message ->
                message.topicArn("arn:aws:sns:us-east-1:000000000000:t").message("m"));
        assertThat(sqs.receiveMessage(from -> from.queueUrl(url("b")).waitTimeSeconds(20))
                        .messages())
                .hasSize(1);
        assertThat(sqs.receiveMessage(from -> from.queueUrl(url("a"))).messages())
                .isEmpty();
    }

    @Test
    void aTriggerMovesToARenamedFunction() {
        sqs.createQueue(queue -> queue.queueName("q"));
        String file = "name: shop\nlambda: {functions: [{name: %s, triggers: [{queue: q}]}]}";
        start(file.formatted("old"));
        assertThat(start(file.formatted("new"))).contains("Removed trigger from q to old");
    }

    @Test
    void anEmptiedFileRemovesTriggersAndSubscriptionsButNothingElse() {
        start(NAMED + FULL);

        assertThat(start(NAMED)).contains("0 changed", "7 removed");

        assertThat(state())
                .doesNotContain("triggers", "subscriptions")
                .contains("name: orders", "VisibilityTimeout: 77", "name: events", "displayName: audit", "name: news");
    }

    @Test
    void aConsumerGroupThatIsNoLongerDeclaredKeepsItsCapability() {
        String file = NAMED + "oci: {queues: [{displayName: q, compartmentId: c%s}]}";
        start(file.formatted(", capabilities: [{type: CONSUMER_GROUPS}, {type: LARGE_MESSAGES}],"
                + " consumerGroups: [{displayName: audit}]"));

        start(file.formatted(""));

        assertThat(state()).contains("audit", "CONSUMER_GROUPS").doesNotContain("LARGE_MESSAGES");
    }

    @Test
    void aStoredFifoQueueMustBeDeletedBeforeItCanHaveConsumerGroups() {
        String file = "oci: {queues: [{displayName: q, compartmentId: c, %s}]}";
        String standard = file.formatted("capabilities: [{type: CONSUMER_GROUPS}], consumerGroups: [{displayName: g}]");
        start(file.formatted("queueType: FIFO"));

        assertThatThrownBy(() -> start(standard))
                .hasMessageContaining("q.yaml:1:16: The stored queue q is a FIFO queue")
                .hasMessageContaining("delete the stored queue first");

        assertThat(start(file.formatted("queueType: FIFO"))).contains("1 unchanged");
        emptyServer();
        assertThat(start(standard)).contains("2 created");
    }

    @Test
    void forwardingCanChangeItsDirection() {
        start(NAMED + "sqs: {queues: [{name: a, copyTo: b}, {name: b}]}");
        start(NAMED + "sqs: {queues: [{name: a}, {name: b, copyTo: a}]}");
        assertThat(state()).contains("copyTo: a").doesNotContain("copyTo: b");
    }

    @Test
    void aRemovedVisibilityTimeoutMustStillSuitItsTrigger() {
        String file = NAMED + "sqs: {queues: [{name: q%s}]}\n"
                + "lambda: {functions: [{name: f, Timeout: 60, triggers: [{queue: q}]}]}";
        start(file.formatted(", VisibilityTimeout: 60"));
        assertThatThrownBy(() -> start(file.formatted(""))).hasMessageContaining("Raise the VisibilityTimeout of q");
    }

    @Test
    void aDeletedQueueComesBackWithAllItsValues() {
        start(FULL);
        String before = state();
        sqs.deleteQueue(queue -> queue.queueUrl(url("orders")));

        assertThat(start(FULL)).contains("1 created, 0 changed");
        assertThat(state()).isEqualTo(before);
    }

    @Test
    void aTemplatesChangesAreAppliedInTheSameWay() {
        String template = """
                Transform: AWS::Serverless-2016-10-31
                Resources:
                  A: {Type: AWS::SQS::Queue, Properties: {QueueName: a, MessageRetentionPeriod: 60%1$s}}
                  B: {Type: AWS::SQS::Queue, Properties: {QueueName: b}}
                  T:
                    Type: AWS::SNS::Topic
                    Properties: {TopicName: t, Subscription: [{Protocol: sqs, Endpoint: !GetAtt %2$s.Arn}]}
                  F:
                    Type: AWS::Serverless::Function
                    Properties: {FunctionName: f, Events: {E: {Type: SQS, Properties: {Queue: !GetAtt %2$s.Arn}}}}
                """;
        startWith("shop=" + file("t.yaml", template.formatted(", DelaySeconds: 5", "A")));
        sqs.setQueueAttributes(queue ->
                queue.queueUrl(url("a")).attributes(Map.of(QueueAttributeName.MESSAGE_RETENTION_PERIOD, "3600")));

        assertThat(startWith("shop=" + file("moved.yaml", template.formatted("", "B"))))
                .contains("2 created, 1 changed", "2 removed");

        assertThat(state()).contains("Period: 3600", "queue: b").doesNotContain("DelaySeconds", "queue: a");
    }

    @Test
    void theChangesToElasticMqsFileAreAppliedInTheSameWay() {
        String file = "aws.region = us-east-1\nqueues.q { defaultVisibilityTimeout = 10 seconds, %s }";
        startWith("shop=" + file("elasticmq.conf", file.formatted("delay = 5 seconds")));
        sqs.setQueueAttributes(
                queue -> queue.queueUrl(url("q")).attributes(Map.of(QueueAttributeName.VISIBILITY_TIMEOUT, "20")));

        startWith("shop=" + file("elasticmq.conf", file.formatted("receiveMessageWait = 2 seconds")));

        assertThat(SdkClients.attributes(sqs, url("q")))
                .containsEntry(QueueAttributeName.VISIBILITY_TIMEOUT, "20")
                .containsEntry(QueueAttributeName.DELAY_SECONDS, "0")
                .containsEntry(QueueAttributeName.RECEIVE_MESSAGE_WAIT_TIME_SECONDS, "2");
    }

    @Test
    void consumerGroupsAreNotCreatedInAQueueWhoseCapabilityWasRemoved() {
        String file = "oci: {queues: [{displayName: q, compartmentId: c, capabilities: [%s]%s}]}";
        String capability = "{type: CONSUMER_GROUPS}";
        start(file.formatted(capability, ""));
        upload(file.formatted("", ""));

        assertThat(start(file.formatted(capability, ", consumerGroups: [{displayName: audit}]")))
                .contains("OCI queue q " + DIFFERS + ": capabilities", "0 created");
    }

    @Test
    void aSubscriptionThatWasMadeAgainThroughTheApiNeedsNoPolicyAfterARestart() {
        String file = "{sqs: {queues: [{name: q}]}, sns: {topics: [{name: t, subscriptions: [{queue: q}]}]}}";
        start(file);
        Subscription old = sns.listSubscriptionsByTopic(of -> of.topicArn("arn:aws:sns:us-east-1:000000000000:t"))
                .subscriptions()
                .get(0);
        sns.unsubscribe(request -> request.subscriptionArn(old.subscriptionArn()));
        sns.subscribe(
                request -> request.topicArn(old.topicArn()).protocol("sqs").endpoint(old.endpoint()));

        assertThat(start(file)).contains("to t: whether its queues need a policy", "1 changed");
        assertThat(start(file)).contains("0 changed").doesNotContain(DIFFERS);
    }

    @Test
    void aRedrivePolicyStopsDependingOnAKeyWhenTheFileAddsIt() {
        String file = "sqs: {queues: [{name: dead}, {name: q%s}]}";
        String withPolicy = file.formatted(", deadLetterQueue: {name: dead, maxReceiveCount: 2}");
        start(file.formatted(""));
        upload(withPolicy);
        QueueKey key = new QueueKey(Provider.AWS, "000000000000", "us-east-1", "q");
        Runnable setByKey = () -> server.bean(QueueService.class)
                .change(
                        key,
                        queue -> queue.withAttributes(OwnerResolver.keep(Map.of("Owner", "k"), queue.attributes())));
        setByKey.run();

        assertThat(start(withPolicy)).contains("Changed SQS queue q: RedrivePolicy no longer depends on a key");

        setByKey.run();
        assertThat(start(withPolicy)).contains("0 changed").doesNotContain(DIFFERS);
    }

    @Test
    void theRecordHoldsNoValues() {
        start(FULL);
        assertThat(server.database().jdbc().queryForObject("SELECT content FROM applied_file", String.class))
                .contains("orders")
                .doesNotContain("hunter2", "localhost", "urgent");
    }
}
