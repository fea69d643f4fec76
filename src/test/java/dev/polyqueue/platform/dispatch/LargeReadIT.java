package dev.polyqueue.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A large read needs room in the memory budget. {@code MemoryLimitIT} tests the effect on the heap. */
@UsesExclusiveServer
class LargeReadIT {

    private static final String PEEK = "/messages?peekonly=true";
    private static final String BATCH_PEEK = PEEK + "&numOfMessages=16";
    private static final String OCI = "/20210201";
    private static final String MAPPINGS = "/2015-03-31/event-source-mappings";
    private static final String LETTERS = "x".repeat(4_000);

    private static TestServer server;
    private static MemoryBudget budget;
    private static String topic;
    private static String subscription;
    private static String listedMapping;

    @BeforeAll
    static void storeLargeData() {
        server = SharedServer.EXCLUSIVE.get();
        budget = server.bean(MemoryBudget.class);
        fillMnsQueue("letters", 2, "x".repeat(65_000));
        fillMnsQueue("escaped", 1, "&lt;\\".repeat(25_000)); // large only once it is escaped
        fillMnsQueue("small", 16, "x".repeat(1_000));

        topic = StringUtils.substringBetween(ok(sns("CreateTopic&Name=large")), "<TopicArn>", "<");
        String subscribe = "Subscribe&ReturnSubscriptionArn=true&TopicArn=" + topic + "&Protocol=email&Endpoint=";
        String policy = "&Attributes.entry.1.key=FilterPolicy&Attributes.entry.1.value={\"a\":[\"%s\"]}"
                .formatted("%26".repeat(20_000));
        subscription = StringUtils.substringBetween(ok(sns(subscribe + "a@b" + policy)), "<SubscriptionArn>", "<");
        ok(sns("Publish&PhoneNumber=%2B15550100&Message=text&MessageAttributes.entry.1.Name=a"
                + "&MessageAttributes.entry.1.Value.DataType=String&MessageAttributes.entry.1.Value.StringValue="
                + LETTERS.repeat(20)));
        ok(mns("/topics/large").PUT(BodyPublishers.noBody()));
        for (int i = 0; i < 17; i++) {
            ok(sns(subscribe + LETTERS + "@" + i));
            String endpoint = "<Subscription><Endpoint>mail:directmail:" + LETTERS + "</Endpoint></Subscription>";
            ok(mns("/topics/large/subscriptions/s" + i).PUT(BodyPublishers.ofString(endpoint)));
        }

        String tags = """
                "freeformTags": {"a": "%1$s"}, "definedTags": {"a": {"b": "%1$s"}}""".formatted(LETTERS);
        for (int i = 0; i < 9; i++) {
            String name = "tagged" + i;
            ok(post(OCI + "/queues", """
                    {"displayName": "%s", "compartmentId": "large", "capabilities": [{"type": "CONSUMER_GROUPS"}], %s}
                    """.formatted(name, tags)));
            String queueId = json(request(OCI + "/queues?displayName=" + name))
                    .at("/items/0/id")
                    .stringValue();
            ok(post(OCI + "/consumerGroups", """
                    {"displayName": "group", "queueId": "%s", %s}""".formatted(queueId, tags)));
        }
        listedMapping = createMapping("listed");

        // White space does not count toward a policy's size limit
        String padding = "%20".repeat(70_000);
        ok(sns("PutDataProtectionPolicy&ResourceArn=" + topic + "&DataProtectionPolicy={\"Name\":\"a\"}" + padding));
        ok(sns("SetTopicAttributes&TopicArn=" + topic + "&AttributeName=Policy&AttributeValue="
                + "{\"Statement\":[{\"Effect\":\"Allow\",\"Principal\":\"*\",\"Action\":\"sns:Publish\",\"Resource\":\""
                + topic + "\"}]}" + padding));
        ok(form("Action=CreateQueue&QueueName=padded&Attribute.1.Name=RedriveAllowPolicy"
                + "&Attribute.1.Value={\"redrivePermission\":\"allowAll\"}" + padding));
    }

    static Stream<Arguments> largeReads() {
        String qps = "QpsLimitExceeded";
        String attributes =
                "Action=GetQueueAttributes&QueueUrl=" + server.url() + "/000000000000/padded&AttributeName.1=";
        return Stream.of(
                argumentSet("MNS peek", mns("/queues/escaped" + PEEK), qps),
                argumentSet("MNS batch peek", mns("/queues/letters" + BATCH_PEEK), qps),
                argumentSet("MNS JSON peek", mnsJson("/queues/escaped" + PEEK), qps),
                argumentSet("MNS JSON batch peek", mnsJson("/queues/letters" + BATCH_PEEK), qps),
                argumentSet(
                        "MNS subscriptions", mns("/topics/large/subscriptions").header("x-mns-with-meta", "true"), qps),
                argumentSet(
                        "MNS management subscriptions",
                        request("/?Action=ListSubscriptionByTopic&Version=2022-01-19&TopicName=large"),
                        "Throttling"),
                argumentSet(
                        "SNS subscription",
                        sns("GetSubscriptionAttributes&SubscriptionArn=" + subscription),
                        "Throttling"),
                argumentSet("SNS subscriptions", sns("ListSubscriptions"), "Throttling"),
                argumentSet(
                        "SNS topic's subscriptions", sns("ListSubscriptionsByTopic&TopicArn=" + topic), "Throttling"),
                argumentSet("SNS topic", sns("GetTopicAttributes&TopicArn=" + topic), "Throttling"),
                argumentSet("SNS data protection", sns("GetDataProtectionPolicy&ResourceArn=" + topic), "Throttling"),
                argumentSet("SQS queue with counts", form(attributes + "All"), "RequestThrottled"),
                argumentSet("SQS queue without counts", form(attributes + "RedriveAllowPolicy"), "RequestThrottled"),
                argumentSet("SNS text messages", request("/_aws/sns/sms-messages"), "Throttling"),
                argumentSet("OCI queues", request(OCI + "/queues"), "TooManyRequests"),
                argumentSet("OCI consumer groups", request(OCI + "/consumerGroups"), "TooManyRequests"),
                argumentSet("Lambda mapping", request(MAPPINGS + "/" + listedMapping), "Rate exceeded"),
                argumentSet("Console topic", request("/_polyqueue/topics/large?api=sns"), "TooManyRequests"),
                argumentSet("Lambda mappings", request(MAPPINGS), "Rate exceeded"));
    }

    @ParameterizedTest
    @MethodSource("largeReads")
    void aLargeReadIsThrottledWhileHalfOfTheBudgetIsUsed(HttpRequest.Builder read, String error) {
        HttpResponse<String> refused = whileHalfFull(read);

        assertThat(refused.statusCode()).isIn(400, 403, 429);
        assertThat(refused.body()).contains(error);
        assertThat((long) ok(read).length()).isGreaterThan(MemoryBudget.SMALL_BYTES);
        await().pollDelay(Duration.ZERO).until(budget::used, used -> used < MemoryBudget.SMALL_BYTES);
    }

    @Test
    void aHeadRequestNeedsTheSameRoomAsAGet() {
        HttpRequest.Builder head = request("/_polyqueue/topics/large?api=sns").method("HEAD", BodyPublishers.noBody());

        assertThat(whileHalfFull(head).statusCode()).isEqualTo(429);
        ok(head);
    }

    @Test
    void aSmallReadNeedsNoRoom() {
        try (Reservation ignored = budget.reserve(budget.limit())) {
            ok(mns("/queues/small" + BATCH_PEEK));
            ok(mnsJson("/queues/small" + BATCH_PEEK));
            ok(mns("/topics/large/subscriptions"));
            ok(request(OCI + "/queues?limit=1"));
            ok(request("/_polyqueue/topics?search=large"));
        }
    }

    @Test
    void aRequestThatChangedSomethingIsNotThrottledForItsLargeResult() {
        fillMnsQueue("received", 2, "x".repeat(65_000));
        String mapping = MAPPINGS + "/" + createMapping("changed");

        assertThat(Stream.of(
                        mns("/queues/received/messages?numOfMessages=16"),
                        post(mapping, "").PUT(BodyPublishers.ofString("{\"BatchSize\": 2}")),
                        request(mapping).DELETE()))
                .allSatisfy(change -> {
                    HttpResponse<String> response = whileHalfFull(change);
                    assertThat(response.statusCode()).isIn(200, 202);
                    assertThat((long) response.body().length()).isGreaterThan(MemoryBudget.SMALL_BYTES);
                });
    }

    @Test
    void aReadCountsOnceUntilItsClientLeaves() throws IOException {
        String path = "/queues/letters" + BATCH_PEEK;
        long size = ok(mns(path)).length();
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            // Many requests, because a socket can buffer several megabytes
            String get = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nx-mns-version: 2015-06-06\r\n\r\n";
            client.getOutputStream().write(get.repeat(90).getBytes(StandardCharsets.US_ASCII));

            await().during(Duration.ofMillis(300)).until(budget::used, used -> used / size == 1);
        }
        await().until(budget::used, used -> used < size);
    }

    private static void fillMnsQueue(String name, int messages, String body) {
        ok(mns("/queues/" + name).PUT(BodyPublishers.noBody()));
        for (int i = 0; i < messages; i++) {
            ok(mns("/queues/" + name + "/messages")
                    .POST(BodyPublishers.ofString("<Message><MessageBody>" + body + "</MessageBody></Message>")));
        }
    }

    /** Creates a disabled mapping whose filters are twice as long in JSON, and returns its ID. */
    private static String createMapping(String name) {
        ok(request("/?Action=CreateQueue&QueueName=" + name));
        String pattern = "{\"body\": [\"" + "\\\\".repeat(2_000) + "\"]}";
        String filter = "{\"Pattern\": " + JsonMapper.shared().writeValueAsString(pattern) + "}";
        String queueArn = topic.replace(":sns:", ":sqs:").replace(":large", ":" + name);
        return json(post(MAPPINGS, """
                {"FunctionName": "%s", "EventSourceArn": "%s", "Enabled": false, "FilterCriteria": {"Filters": [%s]}}
                """.formatted(name, queueArn, String.join(",", Collections.nCopies(10, filter)))))
                .get("UUID")
                .stringValue();
    }

    private static HttpResponse<String> whileHalfFull(HttpRequest.Builder request) {
        try (Reservation ignored = budget.reserve(budget.limit() / 2)) {
            return Http.send(request);
        }
    }

    private static String ok(HttpRequest.Builder request) {
        HttpResponse<String> response = Http.send(request);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
        return response.body();
    }

    private static JsonNode json(HttpRequest.Builder request) {
        return JsonMapper.shared().readTree(ok(request));
    }

    private static HttpRequest.Builder mns(String path) {
        return request(path).header("x-mns-version", "2015-06-06");
    }

    private static HttpRequest.Builder mnsJson(String path) {
        return request(path).header("x-mns-version", "2026-04-09");
    }

    private static HttpRequest.Builder sns(String actionAndParameters) {
        return form("Version=2010-03-31&Action=" + actionAndParameters);
    }

    private static HttpRequest.Builder form(String parameters) {
        return request("/")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(parameters));
    }

    private static HttpRequest.Builder post(String path, String json) {
        return request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(json));
    }

    private static HttpRequest.Builder request(String path) {
        return Http.request(server.url() + path);
    }
}
