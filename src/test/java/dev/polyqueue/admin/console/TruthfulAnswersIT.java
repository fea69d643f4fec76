package dev.polyqueue.admin.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.console.ArchivingQueue.Kind;
import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.mns.conformance.Receiver;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The console's API does what its response says, and shows what is so. */
class TruthfulAnswersIT {

    private final ConsoleClient client = new ConsoleClient(TestServer.shared());
    private final Sns sns = Sns.on(TestServer.shared(), client.account);

    @ParameterizedTest
    @CsvSource({"queues,SQS", "queues,MNS", "topics,SNS", "topics,MNS"})
    void aNameThatExistsIsRefused(String kind, String api) {
        String path = "/_polyqueue/" + kind + "?api=" + api + "&account=" + client.account;
        assertThat(client.sendJson("POST", path, "{\"name\":\"taken\"}").statusCode())
                .isEqualTo(201);

        assertThat(client.sendJson("POST", path, "{\"name\":\"taken\"}").body()).contains("already exists");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "SQS|'name':'q'|tags",
                "MNS|'name':'q'|tags",
                "OCI|'displayName':'q','compartmentId':'shop'|freeformTags"
            })
    void tagsCanBeChangedWithoutErasingOthers(String api, String name, String tags) {
        client.change("POST", "?api=" + api, "{" + name + ",'" + tags + "':{'a':'1','b':'2','c':'3'}}");

        client.change("PATCH", "/q?mergeTags=true", "{'" + tags + "':{'a':'changed','b':null}}");
        assertThat(client.get("/q").at("/tags"))
                .isEqualTo(JsonMapper.shared().valueToTree(Map.of("a", "changed", "c", "3")));

        client.change("PATCH", "/q", "{'" + tags + "':{'d':'4'}}");
        assertThat(client.get("/q").at("/tags").propertyNames()).containsExactly("d");
    }

    @Test
    void theKeyReusePeriodCanBeCleared() {
        client.createQueue("q", Map.of(QueueAttributeName.KMS_DATA_KEY_REUSE_PERIOD_SECONDS, "600"));

        assertThat(client.change("PATCH", "/q", "{'KmsDataKeyReusePeriodSeconds':null}")
                        .statusCode())
                .isEqualTo(204);

        assertThat(client.get("/q").at("/attributes").has("KmsDataKeyReusePeriodSeconds"))
                .isFalse();
    }

    @Test
    void aPushThatTheQueueDiscardsIsNotCalledDelivered() {
        String queue = sns.sqs
                .getQueueAttributes(request -> request.queueUrl(sns.sqs
                                .createQueue(create -> create.queueName("q.fifo")
                                        .attributes(Map.of(QueueAttributeName.FIFO_QUEUE, "true")))
                                .queueUrl())
                        .attributeNames(QueueAttributeName.QUEUE_ARN))
                .attributes()
                .get(QueueAttributeName.QUEUE_ARN);
        for (String name : List.of("a.fifo", "b.fifo")) {
            String topic = sns.topic(name, Map.of("FifoTopic", "true", "ContentBasedDeduplication", "true"));
            sns.subscribe(topic, "sqs", queue, Map.of());
            sns.client.publish(request ->
                    request.topicArn(topic).message(name).messageGroupId("g").messageDeduplicationId("1"));
        }

        assertThat(client.read("/tail?type=pushed&queue=a.fifo").findValues("reason"))
                .isEmpty();
        assertThat(client.read("/tail?type=pushed&queue=b.fifo").toString()).contains("the queue discarded it");
        JsonNode topic = client.read("/topics/b.fifo?region=" + Sns.REGION);
        assertThat(topic.at("/subscriptions/0/counts/delivered").intValue()).isZero();
        assertThat(topic.at("/contentBasedDeduplication").booleanValue()).isTrue();
    }

    @Test
    void theDiagramShowsASubscriptionWhoseQueueIsGone() {
        String queue = sns.queue();
        sns.subscribe(sns.topic(), "sqs", queue, Map.of());
        assertThat(client.read("/diagram").findValues("failure")).isEmpty();

        sns.deleteQueue(queue);

        assertThat(client.read("/diagram").at("/edges/0/failure").asString("")).contains("does not exist");
    }

    @Test
    void aTopicsPageSaysThatASubscribedQueueIsGone() {
        String queue = sns.queue();
        sns.subscribe(sns.topic("news", Map.of()), "sqs", queue, Map.of());
        assertThat(client.read("/topics/news").findValues("note")).isEmpty();

        sns.deleteQueue(queue);

        assertThat(client.read("/topics/news").at("/subscriptions/0/note").asString(""))
                .contains("does not exist");
    }

    @Test
    void theDiagramShowsADeadLetterQueueThatIsGone() {
        client.createDeadLetters("orders", "failed");
        assertThat(client.read("/diagram").findValues("failure")).isEmpty();

        client.status("DELETE", "/failed");

        assertThat(client.read("/diagram").at("/edges/0/failure").asString("")).contains("does not exist");
    }

    @Test
    void aSubscriptionThatExistsIsRefused() {
        client.declare("mns: {queues: [{name: web}], topics: [{name: news}]}");
        String path = "/_polyqueue/topics/news/subscriptions?api=MNS&account=" + client.account;
        String body = "{\"name\": \"to-web\", \"Endpoint\": \"acs:mns:%s:%s:queues/web\"}"
                .formatted(client.get("/web").at("/region").asString(), client.account);
        assertThat(client.sendJson("POST", path, body).statusCode()).isEqualTo(204);

        assertThat(client.sendJson("POST", path, body).body()).contains("already exists");
    }

    @Test
    void aMessageThatMatchedNoSubscriptionIsAProblem() {
        String topic = sns.topic();
        sns.subscribe(topic, "sqs", sns.queue(), Map.of("FilterPolicy", "{\"color\":[\"red\"]}"));
        sns.publish(topic, "lost");
        sns.subscribe(topic, "sqs", sns.queue(), Map.of());
        sns.publish(topic, "delivered");

        assertThat(client.read("/tail?show=problems").findValuesAsString("excerpt"))
                .containsExactly("lost");
    }

    @ParameterizedTest
    @CsvSource({
        "Publish,queue,400",
        "PublishMessage,queue,400",
        "ListQueues,queue,400",
        "SendMessage,topic,400",
        "GetMessages,topic,400",
        "Publish,topic,201",
        "PublishMessage,topic,201",
        "Unsubscribe,topic,201",
        "SendMessage,queue,201",
        "BatchPeekMessage,queue,201",
        "CreateEventSourceMapping,queue,201"
    })
    void aFaultThatCannotHitIsRefused(String action, String target, int status) {
        String fault = "{\"action\":\"%s\",\"%s\":\"orders\",\"error\":true}".formatted(action, target);

        assertThat(client.sendJson("POST", "/_polyqueue/faults?account=" + client.account, fault)
                        .statusCode())
                .isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({
        "$(echo${IFS}RAN),403",
        "us east,403",
        "us_east_1,403",
        "a.b,403",
        "local,200",
        "elasticmq,200",
        "US-EAST-1,200"
    })
    void aRegionMustBeAHostNameLabel(String region, int status) {
        Map<String, String> paths = Map.of(
                "sqs",
                "/?Action=CreateQueue&QueueName=q",
                "sns",
                "/?Action=CreateTopic&Name=t",
                "lambda",
                "/2015-03-31/event-source-mappings");

        paths.forEach((service, path) -> assertThat(client.request(
                                "GET",
                                path,
                                Map.of(
                                        "Authorization",
                                        "AWS4-HMAC-SHA256 Credential=%s/20260101/%s/%s/aws4_request, Signature=x"
                                                .formatted(client.account, region, service)))
                        .statusCode())
                .as(service)
                .isEqualTo(status));

        assertThat(client.get("").at("/queues")).hasSize(status == 200 ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({
        "1234567890123456,SendMessage,RequestThrottled,queue,later,account 1234567890123456 belongs to MNS",
        "oc1,SendMessage,AccessDenied,queue,later,account oc1 belongs to OCI",
        ",PublishMessage,AccessDenied,topic,news,the topic news belongs to SNS",
        ",SendMessage,RequestThrottled,queue,work,the queue work belongs to MNS",
        ",PutMessages,TooManyRequests,queue,work,the queue work belongs to MNS",
        ",PublishMessage,AccessDenied,topic,later,hits",
        ",SendMessage,AccessDenied,queue,'work ',Remove the spaces",
        ",SendMessage,AccessDenied,queue,work,hits",
        ",Publish,Throttled,topic,news,hits",
        ",CreateQueue,RequestThrottled,queue,work,hits",
        ",SendMessage,RequestThrottled,queue,later,hits"
    })
    void aFaultMustSuitTheApiOfItsAccountAndItsExistingTarget(
            @Nullable String account, String action, String error, String kind, String name, String expected) {
        client.declare("{mns: {queues: [{name: work}]}, sns: {topics: [{name: news}]}}");
        String path = "/_polyqueue/faults?account=" + (account == null ? client.account : account);
        String fault = "{\"action\":\"%s\",\"error\":\"%s\",\"%s\":\"%s\"}".formatted(action, error, kind, name);

        assertThat(client.sendJson("POST", path, fault).body()).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"ordered,is a FIFO queue", "channels,is a FIFO queue", "work,hits"})
    void aFifoQueueOfAnyApiTakesNoDuplicateFault(String queue, String expected) {
        client.declare("""
                mns: {queues: [{name: work}, {name: ordered, QueueType: fifo}]}
                oci: {compartmentId: shop, queues: [{displayName: channels, queueType: FIFO}]}""");
        String fault = "{\"duplicate\":true,\"queue\":\"%s\"}".formatted(queue);

        assertThat(client.sendJson("POST", "/_polyqueue/faults?account=" + client.account, fault)
                        .body())
                .contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"cn-local:1,400", "cn-hangzhou:OWN,400", "cn-local:OWN,204", ":,204"})
    void anMnsTopicTakesOnlyQueuesOfItsAccountAndRegion(String owner, int status) {
        client.declare("mns: {queues: [{name: web}], topics: [{name: news}]}");
        String path = "/_polyqueue/topics/news/subscriptions?api=MNS&account=" + client.account;
        String body = "{\"name\": \"to-web\", \"Endpoint\": \"acs:mns:%s:queues/web\"}"
                .formatted(owner.replace("OWN", client.account));

        assertThat(client.sendJson("POST", path, body).statusCode()).isEqualTo(status);
        assertThat(client.read("/topics/news").at("/subscriptions")).hasSize(status == 204 ? 1 : 0);
    }

    @Test
    void theDatabaseFiltersByAValueThatMayBeTextOrBase64() {
        client.createQueue("ids");
        String message = "{'body':'%s','attributes':[{'name':'id','type':'%1$s','value':'%s'}]}";
        client.change("POST", "/ids/messages", message.formatted("String", "4711"));
        client.change("POST", "/ids/messages", message.formatted("Binary", "4711"));
        client.change("POST", "/ids/messages", message.formatted("Number", "4712"));
        QueueAdminAdapter api =
                TestServer.shared().bean(ApiRegistry.class).all().getFirst();

        assertThat(client.listed("body", "/ids/messages?attribute.id=4711"))
                .containsExactlyInAnyOrder("String", "Binary");
        assertThat(client.listed("body", "/ids/messages?attribute.id=4-11")).isEmpty();
        assertThat(ConsoleMessageFilter.of(Map.of("attribute.id", "4711"), api)
                        .criteria()
                        .inAttributes())
                .isEqualTo("4711");
    }

    @Test
    void theActionsForFaultsIncludeThoseOfSns() {
        assertThat(client.read("/apis").at("/apis/0/actions").valueStream().map(JsonNode::stringValue))
                .contains("SendMessage", "Publish")
                .doesNotContain("PublishMessage");
    }

    @ParameterizedTest
    @CsvSource({
        "NUMBER,'1,5',400",
        "NUMBER,'',400",
        "BINARY,hello!,400",
        "BINARY,aGk,400",
        "NUMBER,-1.5e3,201",
        "BINARY,aGk=,201",
        "STRING,'1,5!',201"
    })
    void anMnsAttributeMustBeOneThatTheSdksCanRead(String type, String value, int status) {
        client.declare("mns: {queues: [{name: work}], topics: [{name: news}]}");
        String message = "{\"body\":\"b\",\"attributes\":[{\"name\":\"a\",\"type\":\"%s\",\"value\":\"%s\"}]}"
                .formatted(type, value);

        for (String target : List.of("queues/work", "topics/news")) {
            String path = "/_polyqueue/" + target + "/messages?api=MNS&account=" + client.account;
            assertThat(client.sendJson("POST", path, message).statusCode())
                    .as(target)
                    .isEqualTo(status);
        }
    }

    @Test
    void aPublishSaysWhetherItWasADuplicateOrHadNoSubscription() {
        String topic = sns.topic("news.fifo", Map.of("FifoTopic", "true", "ContentBasedDeduplication", "true"));
        String path = "/_polyqueue/topics/news.fifo/messages?account=" + client.account;
        String message = "{\"body\":\"%s\",\"messageGroup\":\"Ada\"}";

        assertThat(client.sendJson("POST", path, message.formatted("a")).body()).contains("\"subscriptions\":0");
        sns.rawQueue(topic, Map.of("FifoQueue", "true"));
        assertThat(client.sendJson("POST", path, message.formatted("b")).body())
                .contains("\"subscriptions\":1", "\"duplicate\":false");
        assertThat(client.sendJson("POST", path, message.formatted("b")).body()).contains("\"duplicate\":true");
    }

    @Test
    void aBinaryAttributeIsFoundByTheValueThatTheCausesShow() {
        client.createQueue("failed");
        for (String value : List.of("AAH/", "AAL/")) {
            client.change(
                    "POST",
                    "/failed/messages",
                    "{'body':'%1$s','attributes':[{'name':'code','type':'Binary','value':'%1$s'}]}".formatted(value));
        }

        assertThat(client.get("/failed/dead-letters?by=code").findValuesAsString("value"))
                .contains("AAH/");
        assertThat(client.listed("body", "/failed/messages?attribute.code=AAH/"))
                .containsExactly("AAH/");
    }

    @Test
    void aRefusedAdvanceNamesNoRequestThatAPersonCannotSend() {
        assertThat(client.sendJson("POST", "/_polyqueue/clock/advance?account=" + client.account, "{\"by\":\"-5s\"}")
                        .body())
                .contains("can go back only to real time")
                .doesNotContain("DELETE");
    }

    @ParameterizedTest
    @EnumSource
    void onlyAnAttemptWhoseTimeoutRanOutHasTimedOut(Kind kind) {
        try (ArchivingQueue queue = new ArchivingQueue(kind)) {
            queue.send("order");
            queue.receive().getFirst().hide().accept(20);
            assertThat(timedOut(queue, "")).containsExactly("false");
            queue.advance("21s");
            assertThat(timedOut(queue, "")).containsExactly("true");

            queue.consume();
            queue.advance("20m");

            assertThat(timedOut(queue, "?state=archived")).containsExactly("true", "false");
        }
    }

    private static List<String> timedOut(ArchivingQueue queue, String query) {
        String key = queue.client.listed("key", queue.path("/messages" + query)).getFirst();
        return queue.client.get(queue.path("/messages/" + key)).findValuesAsString("timedOut");
    }

    @Test
    void aPublishedMessageAwaitsAnEndpointUntilItAnswers() {
        CompletableFuture<Integer> status = new CompletableFuture<>();
        try (Receiver slow = new Receiver().answering(_ -> status.join())) {
            client.declare("""
                    mns:
                      topics:
                        - name: news
                          subscriptions:
                            - {name: slow, Endpoint: '%1$s'}
                            - {name: choosy, Endpoint: '%1$s', FilterTag: other}""".formatted(slow.url()));
            String published = client.sendJson(
                            "POST", "/_polyqueue/topics/news/messages?account=" + client.account, "{\"body\":\"a\"}")
                    .body();
            String past = "/tail/message?id="
                    + JsonMapper.shared().readTree(published).get("id").stringValue();

            JsonNode awaiting = client.read(past).path("awaiting");
            status.complete(204);

            assertThat(awaiting).map(JsonNode::stringValue).containsExactly("slow");
            await().until(() -> client.read(past).findValuesAsString("type").contains("pushed"));
            assertThat(client.read(past).get("awaiting")).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "sns,sqs,'Protocol: sqs, Endpoint: \"arn:aws:sqs:us-east-1:000000000000:late\"'",
        "mns,mns,'name: late, Endpoint: \"acs:mns:cn-local:1234567890123456:queues/late\"'"
    })
    void aMissingQueuesFailureEndsWhenTheQueueIsCreated(String topics, String queues, String subscription) {
        client.declare("%s: {topics: [{name: news, subscriptions: [{%s}]}]}".formatted(topics, subscription));
        client.sendJson("POST", "/_polyqueue/topics/news/messages?account=" + client.account, "{\"body\":\"a\"}");
        await().until(() -> client.read("/topics").at("/topics/0/failing").size() == 1);

        client.declare(queues + ": {queues: [{name: late}]}");

        assertThat(client.read("/diagram").findValues("failure")).isEmpty();
        assertThat(client.read("/topics/news").findValues("failure")).isEmpty();
        assertThat(client.read("/topics").at("/topics/0/failing")).isEmpty();
    }

    @Test
    void aQueuesRefusalHasItsTimeAndEndsWhenTheQueueChanges() {
        client.declare("""
                sqs: {queues: [{name: small, MaximumMessageSize: 1024}]}
                sns: {topics: [{name: news, subscriptions: [{queue: small}]}]}""");
        String large = "{\"body\":\"%s\"}".formatted("x".repeat(2_000));
        client.sendJson("POST", "/_polyqueue/topics/news/messages?account=" + client.account, large);

        JsonNode edge = await().until(() -> client.read("/diagram").at("/edges/0"), each -> each.has("failure"));
        assertThat(edge.has("failedSecondsAgo")).isTrue();
        assertThat(client.read("/topics").at("/topics/0").has("failedSecondsAgo"))
                .isTrue();

        client.change("PATCH", "/small", "{'MaximumMessageSize':'8192'}");
        assertThat(client.read("/diagram").findValues("failure")).isEmpty();
    }
}
