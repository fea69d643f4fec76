package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.aliyun.mns.client.CloudTopic;
import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import com.aliyun.mns.model.QueueMeta;
import com.aliyun.mns.model.SubscriptionMeta;
import com.aliyun.mns.model.TopicMeta;
import com.oracle.bmc.queue.QueueAdminClient;
import com.oracle.bmc.queue.model.CreateQueueDetails;
import com.oracle.bmc.queue.requests.CreateQueueRequest;
import com.oracle.bmc.queue.requests.DeleteQueueRequest;
import com.oracle.bmc.queue.requests.GetWorkRequestRequest;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.lambda.mapping.MappingDefinitions;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.command.CommandRun;
import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.function.MappingDefinition;
import dev.polyqueue.engine.function.RemoteFunction;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.TestUsers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.lambda.LambdaClient;
import software.amazon.awssdk.services.lambda.model.FunctionResponseType;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import tools.jackson.databind.json.JsonMapper;

/** Exports accounts as queue files, and loads them into new accounts. */
class QueueFileExportIT {

    private static final String EXPORT = "/_polyqueue/queue-file?account=";

    private final TestServer server = TestServer.shared();
    private final ConsoleClient client = new ConsoleClient(server);

    @Test
    void anAwsAccountIsWrittenForTheDefaultAccountAndMovesToANewOne() throws IOException {
        Sns sns = Sns.on(server, client.account);
        String dead = queue(sns, "dead", Map.of("KmsMasterKeyId", "alias/aws/sqs"));
        String gone = queue(sns, "gone", Map.of());
        String redrive = "{\"deadLetterTargetArn\":\"%s\",\"maxReceiveCount\":3}";
        String topic = sns.topic("events", Map.of("DisplayName", "007", "SignatureVersion", "2"));
        String policy = """
                {"Statement":[{"Effect":"Allow","Principal":"*","Action":"sqs:SendMessage","Resource":"*",\
                "Condition":{"StringEquals":{"aws:SourceArn":"%s","aws:SourceAccount":"%s"}}}]}""";
        String orders = queue(
                sns,
                "orders",
                Map.of(
                        "VisibilityTimeout",
                        "45",
                        "DelaySeconds",
                        "0",
                        "RedrivePolicy",
                        redrive.formatted(dead),
                        "Policy",
                        policy.formatted(topic, sns.account)));
        sns.sqs.tagQueue(tag -> tag.queueUrl(sns.url(orders)).tags(Map.of("team", "shop", "cost", "1e3", "é", "")));
        queue(sns, "orphan", Map.of("RedrivePolicy", redrive.formatted(gone)));
        queue(sns, "pay.fifo", Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true"));
        client.send(client.createQueue("orders"), "not exported"); // in the default region
        sns.topic("pay.fifo", Map.of("FifoTopic", "true", "FifoThroughputScope", "MessageGroup"));
        sns.subscribe(
                topic,
                "sqs",
                orders,
                Map.of(
                        "RawMessageDelivery",
                        "true",
                        "FilterPolicyScope",
                        "MessageBody",
                        "FilterPolicy",
                        "{\"kind\":[\"paid\"]}",
                        "RedrivePolicy",
                        "{\"deadLetterTargetArn\":\"" + dead + "\"}"));
        sns.subscribe(topic, "lambda", "arn:aws:lambda:eu-central-1:" + sns.account + ":function:audit", Map.of());
        sns.subscribe(topic, "email", "pending@example.com", Map.of());
        load(
                sns.account,
                "lambda: {functions: [{name: bill, region: eu-central-1, endpoint: 'http://x:1', Timeout: 9}]}");
        try (LambdaClient lambda = lambda(sns.account)) {
            lambda.createEventSourceMapping(mapping -> mapping.functionName("bill")
                    .eventSourceArn(orders)
                    .enabled(false)
                    .batchSize(20)
                    .maximumBatchingWindowInSeconds(2)
                    .functionResponseTypes(FunctionResponseType.REPORT_BATCH_ITEM_FAILURES)
                    .filterCriteria(criteria -> criteria.filters(filter -> filter.pattern("{\"body\":[\"a\"]}")))
                    .scalingConfig(scaling -> scaling.maximumConcurrency(2))
                    .tags(Map.of("team", "shop")));
            lambda.createEventSourceMapping(
                    mapping -> mapping.functionName("bill").eventSourceArn(gone).enabled(false));
        }
        sns.deleteQueue(gone);

        Sns copy = Sns.on(server, assertRoundTrip(sns.account, "aws"));

        String url = copy.url(orders.replace(sns.account, copy.account));
        assertThat(copy.sqs
                        .getQueueAttributes(get -> get.queueUrl(url).attributeNames(QueueAttributeName.POLICY))
                        .attributes())
                .containsValue(policy.formatted(topic.replace(sns.account, copy.account), copy.account));
    }

    @Test
    void ociQueuesKeepTheirConsumerGroupsAndGetDistinctNames() throws IOException {
        load(client.account, """
                oci:
                  queues:
                    - displayName: bills
                      compartmentId: ocid1.compartment.oc1..staging
                      capabilities:
                        - {type: LARGE_MESSAGES}
                        - {type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: false,
                           primaryConsumerGroupDisplayName: archive}
                      consumerGroups:
                        - {displayName: expenses, filter: ':type = "expense"', isEnabled: false,
                           deadLetterQueueDeliveryCount: 3}
                        - {displayName: audit, isEnabled: true}
                """); // this SDK has no consumer groups
        try (QueueAdminClient oci =
                Clients.admin(server.url(), Clients.caller("ocid1.tenancy.oc1.." + client.account))) {
            create(
                    oci,
                    ociQueue("orders", "staging")
                            .retentionInSeconds(3600)
                            .visibilityInSeconds(45)
                            .timeoutInSeconds(0)
                            .deadLetterQueueDeliveryCount(5)
                            .channelConsumptionLimit(50)
                            .customEncryptionKeyId("ocid1.key.oc1..first")
                            .freeformTags(Map.of("temporary", "true"))
                            .definedTags(Map.of("operations", Map.of("cost", "42"))));
            create(oci, ociQueue("orders", "staging"));
            create(oci, ociQueue("orders", "production"));
            oci.deleteQueue(DeleteQueueRequest.builder()
                    .queueId(create(oci, ociQueue("gone", "staging")))
                    .build());
        }

        assertRoundTrip(client.account, "oci");
    }

    @Test
    void ociFifoQueuesKeepTheirTypeAndSettings() throws IOException {
        FifoQueue.create(
                server,
                client.account,
                "'fifoConfig':{'isContentBasedDedupEnabled':'TRUE','deduplicationWindowSeconds':600}");
        FifoQueue.create(server, client.account, "'fifoConfig':{'maxInflightPerChannel':1}");

        assertRoundTrip(client.account, "oci-fifo");
    }

    @Test
    void mnsSubscriptionsNameTheQueuesOfTheDefaultAccount() throws IOException {
        load(client.account, """
                mns:
                  queues:
                    - {name: dead, region: cn-hangzhou, QueueType: fifo}
                    - {name: failing, region: cn-hangzhou, QueueType: fifo, tags: {team: shop},
                       DlqPolicy: {DeadLetterTargetQueue: dead, MaxReceiveCount: 3}}
                """); // this SDK cannot set these
        MNSClient mns = Mns.client(server.url(), SignVersion.V2, client.account, "secret");
        try {
            QueueMeta queue = new QueueMeta();
            queue.setQueueName("orders");
            queue.setVisibilityTimeout(45L);
            queue.setPollingWaitSeconds(5);
            queue.setLoggingEnabled(true);
            mns.createQueue(queue);
            TopicMeta meta = new TopicMeta();
            meta.setTopicName("events");
            meta.setMaxMessageSize(2048L);
            CloudTopic topic = mns.createTopic(meta);
            SubscriptionMeta subscription = new SubscriptionMeta();
            subscription.setSubscriptionName("to-orders");
            subscription.setEndpoint("acs:mns:cn-local:" + client.account + ":queues/orders");
            subscription.setFilterTag("paid");
            subscription.setNotifyStrategy(SubscriptionMeta.NotifyStrategy.EXPONENTIAL_DECAY_RETRY);
            subscription.setNotifyContentFormat(SubscriptionMeta.NotifyContentFormat.SIMPLIFIED);
            topic.subscribe(subscription);
        } finally {
            mns.close();
        }

        assertRoundTrip(client.account, "mns");
    }

    @Test
    void endpointsLoseTheirCredentialsAndHandlersAreLeftOut() throws IOException {
        load(client.account, """
                sqs: {queues: [{name: orders}]}
                sns:
                  topics:
                    - name: events
                      subscriptions:
                        - {Protocol: https, Endpoint: 'https://user:hunter2@localhost:1/hook', RawMessageDelivery: true}
                        - {Protocol: https, Endpoint: 'https://localhost:1/hook?token=hunter2'}
                lambda:
                  functions:
                    - {name: plain, endpoint: 'http://user:hunter2@localhost:1', concurrency: 2}
                    - {name: secret, endpoint: 'http://localhost:1/hunter2/invocations'}
                mns:
                  topics:
                    - {name: events, subscriptions: [{name: hook, Endpoint: 'http://localhost:1/hook?token=hunter2'}]}
                """);
        FunctionService functions = server.bean(FunctionService.class);
        QueueKey orders = new QueueKey(Provider.AWS, client.account, "us-east-1", "orders");
        functions.createMapping(orders, mappingTo("undeclared"));
        functions.attach(orders, new FunctionDefinition("http://localhost:2", null, null, false), mappingTo("handler"));
        functions.setHandler(
                new FunctionKey(client.account, "us-east-1", "plain"),
                new RemoteFunction.Handler(UUID.randomUUID(), "http://localhost:2", 7));

        String file = client.request("GET", EXPORT + client.account, Map.of()).body();
        assertThat(file).isEqualTo(Files.readString(Path.of("src/test/resources/exports/endpoints.yaml")));
        assertThat(client.sendJson("POST", "/_polyqueue/accounts", declaring(file))
                        .body())
                .contains(":10:17: the endpoint has ****");
        HttpResponse<String> created =
                client.sendJson("POST", "/_polyqueue/accounts", declaring(file.replace("****", "a*b")));
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        String copy =
                JsonMapper.shared().readTree(created.body()).at("/account").stringValue();
        assertThat(client.request("GET", EXPORT + copy, Map.of()).body()).isEqualTo(file);
    }

    @Slow
    @Test
    void aReadOnlyServerWithoutTheTestToolsExportsAndPlansButDoesNotApply(@TempDir Path folder) throws IOException {
        try (TestServer hosted = TestServer.start(
                TestUsers.keysFile("sqs: open"), "polyqueue.test-tools=false", "polyqueue.console=read-only")) {
            ConsoleClient console = new ConsoleClient(hosted);
            console.createQueue("elsewhere");
            queue(Sns.on(hosted, "any"), "orders", Map.of());

            assertThat(console.request("GET", EXPORT + "default", Map.of()).statusCode())
                    .isEqualTo(401);
            assertThat(console.request(
                                    "GET",
                                    EXPORT + "default",
                                    Map.of("Authorization", TestUsers.basic(TestUsers.VIEWER)))
                            .body())
                    .isEqualTo("sqs:\n  queues:\n    - name: orders\n      region: eu-central-1\n");

            assertRefusesIncidentTools(hosted, TestUsers.OPERATOR, "read-only");

            Path file = Files.writeString(folder.resolve("q.yaml"), "sqs: {queues: [{name: new}]}");
            Map<String, String> login = Map.of("POLYQUEUE_URL", hosted.url(), "POLYQUEUE_PASSWORD", TestUsers.PASSWORD);
            assertThat(CommandRun.of(login, null, "apply", file, "-y", "--user", TestUsers.OPERATOR)
                            .expect(1))
                    .contains("1 to create", "are read-only");
        }
    }

    private static void assertRefusesIncidentTools(TestServer server, String user, String reason) {
        Map<String, String> changes = Map.of(
                "POST tasks?state=archived&", "{\"action\":\"replay\"}",
                "POST actions?", "{\"action\":\"delete\",\"messages\":[\"a0.1.1.1.1\"]}",
                "PUT pause?", "{}");
        changes.forEach((request, body) -> {
            String[] parts = request.split(" ");
            HttpResponse<String> response =
                    Http.send(Http.request(server.url() + "/_polyqueue/queues/orders/" + parts[1] + "account=default")
                            .header("Authorization", TestUsers.basic(user))
                            .header("Content-Type", "application/json")
                            .method(parts[0], BodyPublishers.ofString(body)));
            assertThat(response.statusCode()).as(request).isEqualTo(403);
            assertThat(response.body()).contains(reason);
        });
    }

    /** Compares the export with the expected file, and with that of a new account, which is returned. */
    private String assertRoundTrip(String account, String expected) throws IOException {
        String file = client.request("GET", EXPORT + account, Map.of()).body();
        HttpResponse<String> created = client.sendJson("POST", "/_polyqueue/accounts", declaring(file));
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        String copy =
                JsonMapper.shared().readTree(created.body()).at("/account").stringValue();
        assertThat(client.request("GET", EXPORT + copy, Map.of()).body()).isEqualTo(file);
        assertThat(file).isEqualTo(Files.readString(Path.of("src/test/resources/exports", expected + ".yaml")));
        return copy;
    }

    private MappingDefinition mappingTo(String function) {
        return MappingDefinitions.initial(FunctionArn.of(new FunctionKey(client.account, "us-east-1", function)));
    }

    private void load(String account, String file) {
        HttpResponse<String> response = client.sendJson("PUT", "/_polyqueue/accounts/" + account, declaring(file));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private static String declaring(String file) {
        return JsonMapper.shared().writeValueAsString(Map.of("queues", file));
    }

    /** Returns the queue's ARN. */
    private static String queue(Sns sns, String name, Map<String, String> attributes) {
        sns.sqs.createQueue(queue -> queue.queueName(name).attributesWithStrings(attributes));
        return "arn:aws:sqs:%s:%s:%s".formatted(Sns.REGION, sns.account, name);
    }

    private LambdaClient lambda(String account) {
        return LambdaClient.builder()
                .endpointOverride(URI.create(server.url()))
                .region(Region.of(Sns.REGION))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(account, "secret")))
                .httpClientBuilder(Patience.awsHttpClient())
                .build();
    }

    private static CreateQueueDetails.Builder ociQueue(String name, String compartment) {
        return CreateQueueDetails.builder().displayName(name).compartmentId("ocid1.compartment.oc1.." + compartment);
    }

    /** Returns the queue's OCID. */
    private static String create(QueueAdminClient oci, CreateQueueDetails.Builder queue) {
        String work = oci.createQueue(CreateQueueRequest.builder()
                        .createQueueDetails(queue.build())
                        .build())
                .getOpcWorkRequestId();
        return oci.getWorkRequest(
                        GetWorkRequestRequest.builder().workRequestId(work).build())
                .getWorkRequest()
                .getResources()
                .get(0)
                .getIdentifier();
    }
}
