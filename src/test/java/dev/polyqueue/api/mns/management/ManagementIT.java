package dev.polyqueue.api.mns.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.aliyun.mns.client.CloudQueue;
import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import com.aliyun.mns.model.Message;
import com.aliyun.mns.model.QueueMeta;
import com.aliyun.mns.model.RawTopicMessage;
import com.aliyun.mns.model.SubscriptionMeta;
import com.aliyun.mns.model.TopicMeta;
import dev.polyqueue.admin.testtools.TestAccount;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.mns.conformance.RawMns;
import dev.polyqueue.api.mns.management.Management.RefusalException;
import dev.polyqueue.api.mns.management.Management.Style;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The actions, through Alibaba's clients. Each test has an account of its own, which its key selects. */
class ManagementIT {

    private static final String OFF = "{\"Enabled\":false}";

    private final TestServer server = TestServer.shared();
    private final TestAccount account = TestAccount.shared();
    private final MNSClient sdk = Mns.client(server.url(), SignVersion.V2, account.number, "secret");
    private final Management api = client(Style.ACS3);
    private final Management terraform = client(Style.TERRAFORM);
    private final RawMns http = new RawMns(server.url());

    @AfterEach
    void close() {
        sdk.close();
        account.sqs.close();
    }

    // Recognition

    @ParameterizedTest
    @EnumSource
    @Contract(
            value = {"M1", "M2"},
            evidence = Evidence.OBSERVED)
    void everyClientCreatesAnMnsQueue(Style style) throws Exception {
        Management client = client(style);

        JsonNode response = client.send(
                Management.VERSION, "CreateQueue", "QueueName=q", "Tag.1.Key=a b+c", "Tag.1.Value=队列 &=*~", "Other=x");

        assertThat(response.get("RequestId").stringValue()).matches("[0-9A-F-]{36}");
        has(response, "{'Code':200,'Status':'Success','Success':true,'Data':{'Code':200,'Success':true}}");
        has(
                client.call("GetQueueAttributes", "QueueName=q", "RegionId=cn-beijing"),
                "{'Tags':[{'TagKey':'a b+c','TagValue':'队列 &=*~'}]}");
        sdk.getQueueRef("q").putMessage(new Message("one"));
        has(client.call("GetQueueAttributes", "QueueName=q"), "{'ActiveMessages':1,'InactiveMessages':0}");
        client.refuses(404, "QueueNotExist", "GetQueueAttributes", "QueueName=missing");
    }

    @ParameterizedTest
    @EnumSource(names = {"ACS3", "TERRAFORM", "CORE_GET"})
    @Contract(value = "M2", evidence = Evidence.ASSUMED)
    void otherProductsGetInvalidVersion(Style style) {
        RefusalException refusal = catchThrowableOfType(
                RefusalException.class, () -> client(style).send("2014-05-26", "CreateQueue", "QueueName=q"));

        assertThat(refusal.code).isEqualTo("InvalidVersion");
    }

    @Test
    @Contract(value = "M2", evidence = Evidence.ASSUMED)
    void withoutHeadersTheParametersSelectTheOperation() {
        String form = "Action=CreateQueue&QueueName=q&AccessKeyId=" + account.number;

        assertThat(post("/", form + "&Version=2022-01-19").status()).isEqualTo(200);
        assertThat(sdk.getQueueRef("q").isQueueExist()).isTrue();
        refused(post("/", form + "&Version=2014-05-26"), 400, "InvalidVersion");
        refused(post("/", form), 400, "MissingVersion");
        refused(post("/", "Version=2022-01-19"), 400, "MissingAction");
    }

    @Test
    @Contract(value = "M2", evidence = Evidence.ASSUMED)
    void ambiguousAndUnreadableRequestsAreRefused() {
        String list = "/?Version=2022-01-19&Action=ListQueue";

        assertThat(post(list, "Action=ListQueue").status()).isEqualTo(200);
        refused(post(list, "Action=ListTopic"), 400, "InvalidArgument");
        refused(http.send(http.bare(list).header("x-acs-action", "ListTopic")), 400, "InvalidArgument");
        refused(post(list, "QueueName=%ff"), 400, "InvalidQueryString");
        refused(post(list, "QueueName=%00"), 400, "InvalidArgument");
        refused(post(list, "Other=" + "x".repeat(200_000)), 400, "InvalidArgument");
        refused(http.send(http.bare(list).DELETE()), 400, "UnsupportedHTTPMethod");
        refused(http.send(http.bare(list).header("Origin", "https://elsewhere.example")), 403, "AccessDenied");
        for (String action : List.of("SendMessage", "CreateEventRule", "../queues")) {
            api.refuses(404, "InvalidAction.NotFound", action);
        }
    }

    // Queues

    @Test
    @Contract(value = "M4", evidence = Evidence.DOCUMENTED)
    void bothApisShowTheSameQueue() {
        QueueMeta meta = new QueueMeta();
        meta.setQueueName("old");
        meta.setVisibilityTimeout(45L);
        sdk.createQueue(meta);

        JsonNode queue = api.call("GetQueueAttributes", "QueueName=old");
        has(queue, """
                {'QueueName':'old','QueueType':'normal','DelaySeconds':0,'MaximumMessageSize':65536,
                 'MessageRetentionPeriod':345600,'VisibilityTimeout':45,'PollingWaitSeconds':0,'ActiveMessages':0,
                 'InactiveMessages':0,'DelayMessages':0,'LoggingEnabled':false,'DlqPolicy':{'Enabled':false},'Tags':[]}""");
        assertThat(queue.get("CreateTime").longValue() * 1000)
                .isEqualTo(
                        sdk.getQueueRef("old").getAttributes().getCreateTime().getTime());

        api.call("SetQueueAttributes", "QueueName=old", "DelaySeconds=7");
        assertThat(sdk.getQueueRef("old").getAttributes().getDelaySeconds()).isEqualTo(7);
        api.call("DeleteQueue", "QueueName=old");
        assertThat(sdk.getQueueRef("old").isQueueExist()).isFalse();
    }

    @Test
    @Contract(value = "M4", evidence = Evidence.ASSUMED)
    void aRepeatedCreateSucceedsUnlessItDiffersAndARepeatedDeleteAlwaysSucceeds() {
        String[] subscription = {"TopicName=t", "SubscriptionName=s", "PushType=queue", "Endpoint=q"};
        for (int i = 0; i < 2; i++) {
            api.call("CreateQueue", "QueueName=q");
            api.call("CreateTopic", "TopicName=t");
            api.call("Subscribe", subscription);
        }
        api.refuses(409, "QueueAlreadyExist", "CreateQueue", "QueueName=q", "DelaySeconds=1");
        api.refuses(409, "QueueAlreadyExist", "CreateQueue", "QueueName=q", "QueueType=fifo");
        api.refuses(409, "TopicAlreadyExist", "CreateTopic", "TopicName=t", "EnableLogging=true");
        api.refuses(409, "SubscriptionAlreadyExist", "Subscribe", with(subscription, "MessageTag=x"));
        for (int i = 0; i < 2; i++) {
            api.call("Unsubscribe", subscription);
            api.call("DeleteTopic", "TopicName=t");
            api.call("DeleteQueue", "QueueName=q");
        }
    }

    @Test
    @Contract(value = "M4", evidence = Evidence.ASSUMED)
    void anInvalidQueueIsRefusedAndNotCreated() {
        api.refuses(400, "MissingQueueName", "CreateQueue");
        api.refuses(400, "InvalidQueueName", "CreateQueue", "QueueName=a_b");
        for (String parameter : List.of(
                "VisibilityTimeout=0",
                "DelaySeconds=soon",
                "MessageRetentionPeriod=604801",
                "EnableLogging=maybe",
                "QueueType=lifo",
                "Tag.1.Value=v",
                "Tag.1.Key=" + "k".repeat(129),
                "Tag.1.Key=\u0001",
                "DlqPolicy=[]",
                "DlqPolicy={",
                "DlqPolicy={\"Enabled\":true}",
                policy("q", "1"),
                policy("missing", "1"))) {
            api.refuses(400, "InvalidArgument", "CreateQueue", "QueueName=q", parameter);
        }
        has(api.call("ListQueue"), "{'PageData':[],'Total':0,'Pages':0,'Size':0}");
    }

    @Test
    @Contract(value = "M4", evidence = Evidence.ASSUMED)
    void listsArePagedSortedAndFiltered() {
        for (int i = 21; i >= 10; i--) {
            api.call("CreateQueue", "QueueName=q" + i, "Tag.1.Key=odd", "Tag.1.Value=" + (i % 2 == 1));
        }
        api.call("CreateQueue", "QueueName=ordered", "QueueType=fifo");
        api.call("CreateTopic", "TopicName=b", "Tag.1.Key=k");
        api.call("CreateTopic", "TopicName=a");

        has(api.call("ListQueue"), "{'PageNum':1,'PageSize':50,'Size':13,'Total':13,'Pages':1}");
        has(api.call("ListQueue", "PageNum=0", "PageSize=99999999999"), "{'PageNum':1,'PageSize':50}");
        JsonNode second = api.call("ListQueue", "QueueName=q", "PageNum=2", "PageSize=1");
        has(second, "{'PageNum':2,'PageSize':10,'Size':2,'Total':12,'Pages':2}");
        assertThat(second.findValuesAsString("QueueUrl"))
                .containsExactly(server.url() + "/queues/q20", server.url() + "/queues/q21");
        has(api.call("ListQueue", "PageNum=200000000"), "{'PageNum':100000000,'PageData':[],'Total':13}");
        assertThat(names("Queue", "QueueType=fifo")).containsExactly("ordered");
        assertThat(names("Queue", "QueueName=q2", "Tag.1.Key=odd", "Tag.1.Value=true"))
                .containsExactly("q21");
        assertThat(names("Queue", "Tag.1.Key=odd")).hasSize(12);
        assertThat(names("Topic")).containsExactly("a", "b");
        assertThat(names("Topic", "TopicName=a")).containsExactly("a");
        assertThat(names("Topic", "Tag.1.Key=k")).containsExactly("b");
        assertThat(names("Topic", "TopicType=fifo")).isEmpty();
    }

    // Topics and subscriptions

    @Test
    @Contract(value = "M7", evidence = Evidence.ASSUMED)
    void fifoTopicsAreRefused() {
        assertThat(api.refuses(400, "InvalidArgument", "CreateTopic", "TopicName=t", "TopicType=fifo"))
                .contains("does not support FIFO topics");
        assertThat(names("Topic")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"q", "acs:mns:cn-hangzhou:1:/queues/q", "acs:mns:cn-hangzhou:1:queues/q"})
    @Contract(
            value = {"M4", "M5"},
            evidence = Evidence.OBSERVED)
    void aQueueIsSubscribedByNameOrArnAndItsEndpointIsReturnedAsGiven(String endpoint) throws Exception {
        api.call("CreateQueue", "QueueName=q");
        api.call("CreateTopic", "TopicName=t");
        String[] names = {"TopicName=t", "SubscriptionName=s"};

        JsonNode data = api.call(
                "Subscribe", with(names, "PushType=queue", "Endpoint=" + endpoint, "NotifyContentFormat=SIMPLIFIED"));
        publish("t", "one");

        assertThat(data.isString()).isTrue();
        has(api.call("GetSubscriptionAttributes", names), "{'Endpoint':'" + endpoint + "'}");
        assertThat(sdk.getQueueRef("q").popMessage().getMessageBodyAsRawString())
                .isEqualTo("one");
    }

    @Test
    @Contract(value = "M4", evidence = Evidence.ASSUMED)
    void subscriptionsOfAllKindsAreListedAndFiltered() {
        TopicMeta topic = new TopicMeta();
        topic.setTopicName("a");
        SubscriptionMeta old = new SubscriptionMeta();
        old.setSubscriptionName("old");
        old.setEndpoint("acs:mns:cn-local:1:queues/q");
        sdk.createTopic(topic).subscribe(old);
        api.call("CreateTopic", "TopicName=b");
        Map<String, String> endpoints = Map.of(
                "http", "http://localhost:1/x",
                "email", "httpd@example.com",
                "alisms", "+8613800000000",
                "mpush", "app-key",
                "dm", "smq-ep:dm:1:__dynamic",
                "dysms", "smq-ep:dysms:1:13800000000",
                "fc", "acs:fc:cn-hangzhou:1:services/s/functions/f",
                "eventbus", "acs:eventbridge:cn-hangzhou:1:eventbus/b");
        endpoints.forEach((type, endpoint) -> api.call(
                "Subscribe", "TopicName=b", "SubscriptionName=" + type, "PushType=" + type, "Endpoint=" + endpoint));

        assertThat(subscriptions()).hasSize(9).startsWith("old", "alisms");
        endpoints
                .keySet()
                .forEach(type ->
                        assertThat(subscriptions("EndpointType=" + type)).containsExactly(type));
        assertThat(subscriptions("TopicName=b", "SubscriptionName=e")).containsExactly("email", "eventbus");
        assertThat(subscriptions("EndpointType=queue", "EndpointValue=q")).containsExactly("old");
        assertThat(subscriptions("EndpointValue=app-key")).containsExactly("mpush");
        assertThat(sdk.getTopicRef("b").getSubscriptionAttr("email").getEndpoint())
                .isEqualTo("httpd@example.com");
        api.refuses(404, "TopicNotExist", "ListSubscriptionByTopic", "TopicName=missing");
    }

    @Test
    @Contract(value = "M4", evidence = Evidence.ASSUMED)
    void anInvalidSubscriptionIsRefusedAndNotCreated() {
        String[] names = {"TopicName=t", "SubscriptionName=s"};
        String[] toQueue = with(names, "PushType=queue", "Endpoint=q");
        api.refuses(404, "TopicNotExist", "Subscribe", toQueue);
        api.refuses(404, "TopicNotExist", "SetSubscriptionAttributes", names);
        api.call("CreateTopic", "TopicName=t");
        api.call("CreateQueue", "QueueName=q");

        api.refuses(400, "MissingPushType", "Subscribe", with(names, "Endpoint=q"));
        api.refuses(400, "SubscriptionNameInvalid", "Subscribe", with(toQueue, "SubscriptionName=a_b"));
        api.refuses(400, "EndpointInvalid", "Subscribe", with(toQueue, "PushType=http"));
        api.refuses(400, "EndpointInvalid", "Subscribe", with(names, "PushType=email", "Endpoint=http://a@b/"));
        for (String parameter : List.of(
                "PushType=pigeon", "MessageTag=" + "x".repeat(17), "NotifyStrategy=NEVER", policy("q", "null"))) {
            api.refuses(400, "InvalidArgument", "Subscribe", with(toQueue, parameter));
        }
        api.refuses(404, "SubscriptionNotExist", "SetSubscriptionAttributes", names);
    }

    // What only this API can set up

    @Test
    @Contract(value = "M7", evidence = Evidence.DOCUMENTED)
    void aFifoQueueDeliversOneMessageOfAGroupAtATime() throws Exception {
        api.call("CreateQueue", "QueueName=q", "QueueType=fifo");
        CloudQueue queue = sdk.getQueueRef("q");
        for (String body : List.of("first", "second")) {
            Message message = new Message(body);
            message.setMessageGroupId("group");
            queue.putMessage(message);
        }

        Message first = queue.popMessage();
        assertThat(first.getMessageBody()).isEqualTo("first");
        assertThat(queue.popMessage()).isNull();
        queue.deleteMessage(first.getReceiptHandle());
        assertThat(queue.popMessage().getMessageBody()).isEqualTo("second");
        has(api.call("GetQueueAttributes", "QueueName=q"), "{'QueueType':'fifo','InactiveMessages':1}");
    }

    @Test
    @Contract(value = "M6", evidence = Evidence.DOCUMENTED)
    void aMessageThatWasReceivedTooOftenGoesToTheDeadLetterQueue() throws Exception {
        api.call("CreateQueue", "QueueName=dead");
        api.call("CreateQueue", "QueueName=q", policy("dead", "2"));
        CloudQueue queue = sdk.getQueueRef("q");
        queue.putMessage(new Message("one"));

        for (int count = 1; count <= 2; count++) {
            assertThat(queue.popMessage().getDequeueCount()).isEqualTo(count);
            advanceClock("1m");
        }

        assertThat(queue.popMessage()).isNull();
        assertThat(sdk.getQueueRef("dead").popMessage(10).getMessageBody()).isEqualTo("one");
    }

    @Test
    @Contract(value = "M6", evidence = Evidence.DOCUMENTED)
    void aMessageGoesToItsSubscriptionsDeadLetterQueueAfterTheLastRetry() throws Exception {
        api.call("CreateQueue", "QueueName=dead");
        api.call("CreateTopic", "TopicName=t");
        String[] toMissingQueue = {"TopicName=t", "SubscriptionName=s", "PushType=queue", "Endpoint=missing"};
        api.call("Subscribe", with(toMissingQueue, "NotifyContentFormat=SIMPLIFIED", policy("dead", "null")));

        publish("t", "one");
        assertThat(sdk.getQueueRef("dead").popMessage()).isNull();
        advanceClock("5m");

        assertThat(sdk.getQueueRef("dead").popMessage(10).getMessageBodyAsRawString())
                .isEqualTo("one");
    }

    // Tags

    @ParameterizedTest
    @ValueSource(strings = {"Queue", "Topic"})
    @Contract(value = "M4", evidence = Evidence.ASSUMED)
    void theTagsOfSeveralResourcesChangeTogetherOrNotAtAll(String type) {
        api.call("Create" + type, type + "Name=a");
        Stream<String> twenty = IntStream.rangeClosed(1, 20).mapToObj(i -> "Tag." + i + ".Key=k" + i);
        api.call("Create" + type, with(twenty.toArray(String[]::new), type + "Name=b"));
        String[] both = {"ResourceType=" + type.toLowerCase(Locale.ROOT), "ResourceId.1=a", "ResourceId.2=b"};

        api.refuses(400, "MissingTag", "TagResources", both);
        api.refuses(400, "InvalidArgument", "TagResources", with(both, "Tag.1.Key=k21"));
        api.refuses(404, type + "NotExist", "TagResources", with(both, "Tag.1.Key=k1", "ResourceId.3=c"));
        has(api.call("Get" + type + "Attributes", type + "Name=a"), "{'Tags':[]}");

        api.call("TagResources", with(both, "Tag.1.Key=k1", "Tag.1.Value=v"));
        assertThat(names(type, "Tag.1.Key=k1", "Tag.1.Value=v")).containsExactly("a", "b");
        api.call("UntagResources", with(both, "All=true"));
        assertThat(api.call("List" + type).findValues("TagKey")).isEmpty();
    }

    // What Terraform's provider does

    @Test
    @Contract(value = "M5", evidence = Evidence.OBSERVED)
    void terraformCreatesChangesAndDestroysAQueue() {
        String name = "QueueName=q";
        terraform.call("CreateQueue", "QueueName=dead", "DlqPolicy={\"Enabled\":false,\"MaxReceiveCount\":0}");
        has(terraform.call("GetQueueAttributes", "QueueName=dead"), "{'DlqPolicy':" + OFF + "}");
        terraform.call(
                "CreateQueue",
                name,
                "QueueType=normal",
                "DelaySeconds=2",
                "MaximumMessageSize=1024",
                "MessageRetentionPeriod=256",
                "VisibilityTimeout=60",
                "PollingWaitSeconds=3",
                "EnableLogging=true",
                "EnableSSE=false",
                "TenantRateLimitPolicy={\"Enabled\":false}",
                policy("dead", "3"),
                "Tag.1.Key=Created",
                "Tag.1.Value=TF");
        String kept = """
                {'DelaySeconds':2,'MaximumMessageSize':1024,'MessageRetentionPeriod':256,'PollingWaitSeconds':3,
                 'LoggingEnabled':true,'QueueType':'normal','Tags':[{'TagKey':'Created','TagValue':'TF'}]}""";
        String on = "{'DlqPolicy':{'Enabled':true,'DeadLetterTargetQueue':'dead','MaxReceiveCount':'3'}}";
        has(terraform.call("GetQueueAttributes", name), kept, on, "{'VisibilityTimeout':60}");

        terraform.call("SetQueueAttributes", name, "VisibilityTimeout=90");
        has(terraform.call("GetQueueAttributes", name), kept, on, "{'VisibilityTimeout':90}");
        terraform.call("SetQueueAttributes", name, policy("dead", "\"3\""));
        has(terraform.call("GetQueueAttributes", name), kept, on);
        terraform.call("SetQueueAttributes", name, "DlqPolicy=" + OFF);
        has(terraform.call("GetQueueAttributes", name), kept, "{'VisibilityTimeout':90,'DlqPolicy':" + OFF + "}");

        terraform.call("UntagResources", "ResourceType=queue", "ResourceId.1=q", "TagKey.1=Created");
        terraform.call("TagResources", "ResourceType=queue", "ResourceId.1=q", "Tag.1.Key=For", "Tag.1.Value=Test");
        has(terraform.call("GetQueueAttributes", name), "{'Tags':[{'TagKey':'For','TagValue':'Test'}]}");

        terraform.call("DeleteQueue", name);
        terraform.refuses(404, "QueueNotExist", "GetQueueAttributes", name);
    }

    @Test
    @Contract(value = "M5", evidence = Evidence.OBSERVED)
    void terraformCreatesChangesAndDestroysATopicWithASubscription() {
        String topic = "TopicName=t";
        terraform.call("CreateQueue", "QueueName=dead");
        terraform.call("CreateTopic", topic, "MaxMessageSize=2048", "EnableLogging=true", "Tag.1.Key=k");
        terraform.call("SetTopicAttributes", topic, "MaxMessageSize=4096");
        has(terraform.call("GetTopicAttributes", topic), """
                {'TopicName':'t','TopicType':'normal','MaxMessageSize':4096,'LoggingEnabled':true,'MessageCount':0,
                 'MessageRetentionPeriod':86400,'Tags':[{'TagKey':'k','TagValue':''}]}""");
        assertThat(sdk.getTopicRef("t").getAttribute().getMaxMessageSize()).isEqualTo(4096);

        String[] names = {topic, "SubscriptionName=s"};
        String[] endpoint = {
            "PushType=http", "Endpoint=http://localhost:1/x", "MessageTag=tf", "NotifyContentFormat=JSON"
        };
        terraform.call("Subscribe", with(with(names, endpoint), policy("dead", "null")));
        String kept = "{'Endpoint':'http://localhost:1/x','FilterTag':'tf','NotifyContentFormat':'JSON','TopicOwner':'"
                + account.number + "'}";
        String on = "{'DlqPolicy':{'Enabled':true,'DeadLetterTargetQueue':'dead'}}";
        String decay = "{'NotifyStrategy':'EXPONENTIAL_DECAY_RETRY'}";
        has(terraform.call("GetSubscriptionAttributes", names), kept, on, "{'NotifyStrategy':'BACKOFF_RETRY'}");
        terraform.call("SetSubscriptionAttributes", with(names, "NotifyStrategy=EXPONENTIAL_DECAY_RETRY"));
        has(terraform.call("GetSubscriptionAttributes", names), kept, on, decay);
        terraform.call("SetSubscriptionAttributes", with(names, "DlqPolicy=" + OFF));
        has(terraform.call("GetSubscriptionAttributes", names), kept, decay, "{'DlqPolicy':" + OFF + "}");

        terraform.call("Unsubscribe", names);
        terraform.refuses(404, "SubscriptionNotExist", "GetSubscriptionAttributes", names);
        terraform.call("DeleteTopic", topic);
        terraform.refuses(404, "TopicNotExist", "GetTopicAttributes", topic);
    }

    // Test tools

    @Test
    void faultsHitTheActionsAndTheJournalListsThem() {
        api.call("CreateQueue", "QueueName=q");
        String fault = "{\"action\":\"DeleteQueue\",\"queue\":\"q\",\"error\":\"QpsLimitExceeded\"}";
        assertThat(account.post("faults", fault).status()).isEqualTo(201);

        api.refuses(400, "Throttling", "DeleteQueue", "QueueName=q");
        terraform.refuses(404, "TopicNotExist", "TagResources", "ResourceType=topic", "ResourceId.1=t", "Tag.1.Key=k");

        JsonNode requests = account.get("requests").at("/requests");
        assertThat(requests).hasSize(3);
        has(requests.get(0), "{'api':'MNS','action':'CreateQueue','queue':'q','status':200}");
        has(requests.get(1), "{'action':'DeleteQueue','queue':'q','error':'Throttling'}");
        has(requests.get(2), "{'action':'TagResources','topic':'t','error':'TopicNotExist'}");
        assertThat(sdk.getQueueRef("q").isQueueExist()).isTrue();
    }

    private Management client(Style style) {
        return new Management(style, server.url(), account.number, "secret");
    }

    private List<String> names(String type, String... filter) {
        return api.call("List" + type, filter).findValuesAsString(type + "Name");
    }

    private List<String> subscriptions(String... filter) {
        return api.call("ListSubscriptionByTopic", filter).findValuesAsString("SubscriptionName");
    }

    private void advanceClock(String by) {
        assertThat(account.post("clock/advance", "{\"by\":\"" + by + "\"}").status())
                .isEqualTo(200);
    }

    private void publish(String topic, String body) {
        RawTopicMessage message = new RawTopicMessage();
        message.setMessageBody(body);
        sdk.getTopicRef(topic).publishMessage(message);
    }

    /** @param count as JSON */
    private static String policy(String target, String count) {
        return "DlqPolicy={\"Enabled\":true,\"DeadLetterTargetQueue\":\"%s\",\"MaxReceiveCount\":%s}"
                .formatted(target, count);
    }

    private static String[] with(String[] parameters, String... more) {
        return Stream.concat(Stream.of(parameters), Stream.of(more)).toArray(String[]::new);
    }

    /** Checks that an object has the members of others, which are written with single quotation marks. */
    private static void has(JsonNode actual, String... expected) {
        JsonNode plain = JsonMapper.shared().readTree(actual.toString()); // clients choose other types of numbers
        for (String members : expected) {
            JsonMapper.shared()
                    .readTree(members.replace('\'', '"'))
                    .forEachEntry((name, value) -> assertThat((Object) plain.get(name))
                            .as("%s of %s", name, plain)
                            .isEqualTo(value));
        }
    }

    private RawMns.Answer post(String target, String form) {
        return http.send(http.bare(target)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form)));
    }

    private void refused(RawMns.Answer answer, int status, String code) {
        has(JsonMapper.shared().readTree(answer.body()), "{'Code':'%s','HostId':'%s'}".formatted(code, server.url()));
        assertThat(answer.status()).isEqualTo(status);
    }
}
