package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.polyqueue.admin.testtools.TestAccount;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.engine.concurrent.WorkerPool;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import jakarta.persistence.EntityManagerFactory;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.services.sqs.SqsClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A list reads only names, or it takes turns in the listing pool. */
@UsesExclusiveServer
class ListingPoolIT {

    private static final String ACCOUNT = "000000000000";
    private static final String OCI = RawOci.VERSION;
    private static final String MAPPINGS = "/2015-03-31/event-source-mappings";

    /** A part of an API's throttling response, and the name of one of its server errors. */
    enum Errors {
        SNS("Throttling", "InternalError"),
        LAMBDA("Rate exceeded", "ServiceException"),
        OCI("TooManyRequests", "InternalServerError"),
        MNS("QpsLimitExceeded", "InternalError"),
        MANAGEMENT("Throttling", "InternalError");

        private final String throttled;
        private final String internal;

        Errors(String throttled, String internal) {
            this.throttled = throttled;
            this.internal = internal;
        }
    }

    private static TestServer server;
    private static WorkerPool pool;
    private static String queue;
    private static String topic;
    private static String ociQueue;
    private static String ociGroup;
    private static String workRequest;

    @BeforeAll
    static void createResources() {
        server = SharedServer.EXCLUSIVE.get();
        pool = server.bean("listingPool", WorkerPool.class);

        queue = between(ok(sqs("CreateQueue&QueueName=listed")), "QueueUrl");
        String arn = "arn:aws:sqs:us-east-1:" + ACCOUNT + ":listed";
        ok(sqs("CreateQueue&QueueName=listed-source&Attribute.1.Name=RedrivePolicy"
                + "&Attribute.1.Value={\"maxReceiveCount\":1,\"deadLetterTargetArn\":\"" + arn + "\"}"));
        topic = between(ok(sns("CreateTopic&Name=listed")), "TopicArn");
        ok(sns("Subscribe&Protocol=sqs&TopicArn=" + topic + "&Endpoint=" + arn));
        ok(post(MAPPINGS, """
                {"FunctionName": "listed", "EventSourceArn": "%s", "Enabled": false}""".formatted(arn)));

        ok(mns("/queues/listed").PUT(BodyPublishers.noBody()));
        ok(mns("/topics/listed").PUT(BodyPublishers.noBody()));
        ok(mns("/topics/listed/subscriptions/listed")
                .PUT(BodyPublishers.ofString("<Subscription><Endpoint>mail:directmail:a@b</Endpoint></Subscription>")));

        RawOci oci = new RawOci(server.url());
        workRequest = oci.post("/queues", """
                {"displayName": "listed", "compartmentId": "listed", "capabilities": [{"type": "CONSUMER_GROUPS"}]}
                """).accepted();
        ociQueue = oci.get("/workRequests/" + workRequest)
                .at("/resources/0/identifier")
                .asString();
        String created = oci.post("/consumerGroups", """
                {"displayName": "listed", "queueId": "%s"}""".formatted(ociQueue)).accepted();
        ociGroup = oci.get("/workRequests/" + created)
                .at("/resources/0/identifier")
                .asString();
    }

    static Stream<Arguments> pooledLists() {
        String meta = "x-mns-with-meta";
        return Stream.of(
                argumentSet("SNS subscriptions", sns("ListSubscriptions"), "ListSubscriptions", Errors.SNS),
                argumentSet("Lambda mappings", request(MAPPINGS), "ListEventSourceMappings", Errors.LAMBDA),
                argumentSet("OCI queues", request(OCI + "/queues"), "ListQueues", Errors.OCI),
                argumentSet("OCI lookup", request(OCI + "/queues?displayName=listed"), "ListQueues", Errors.OCI),
                argumentSet("OCI consumer groups", request(OCI + "/consumerGroups"), "ListConsumerGroups", Errors.OCI),
                argumentSet(
                        "OCI queue's consumer groups",
                        request(OCI + "/consumerGroups?queueId=" + ociQueue),
                        "ListConsumerGroups",
                        Errors.OCI),
                argumentSet("OCI work requests", request(OCI + "/workRequests"), "ListWorkRequests", Errors.OCI),
                argumentSet("MNS queues with meta", mns("/queues").header(meta, "true"), "ListQueue", Errors.MNS),
                argumentSet("MNS topics with meta", mns("/topics").header(meta, "true"), "ListTopic", Errors.MNS),
                argumentSet("MNS management queues", management("ListQueue"), "ListQueue", Errors.MANAGEMENT),
                argumentSet("MNS management topics", management("ListTopic"), "ListTopic", Errors.MANAGEMENT),
                argumentSet(
                        "MNS management subscriptions",
                        management("ListSubscriptionByTopic"),
                        "ListSubscriptionByTopic",
                        Errors.MANAGEMENT));
    }

    static Stream<Arguments> listsOfNames() {
        return Stream.of(
                argumentSet("SQS queues", sqs("ListQueues")),
                argumentSet("SQS dead-letter sources", sqs("ListDeadLetterSourceQueues&QueueUrl=" + queue)),
                argumentSet("SNS topics", sns("ListTopics")),
                argumentSet("MNS queues", mns("/queues")),
                argumentSet("MNS topics", mns("/topics")));
    }

    @ParameterizedTest
    @MethodSource("listsOfNames")
    void aListOfNamesLoadsNoDefinition(HttpRequest.Builder list) {
        assertLoadsAtMost(0, list);
    }

    @Test
    void namesAreSortedByCodePointAndAPrefixHasNoWildcards() {
        SqsClient client = TestAccount.on(server).sqs;
        Stream.of("a_b", "aXb", "a-b", "B", "ab")
                .forEach(name -> client.createQueue(request -> request.queueName(name)));

        assertThat(client.listQueuesPaginator(request -> request.maxResults(2)).queueUrls())
                .map(url -> StringUtils.substringAfterLast(url, "/"))
                .containsExactly("B", "a-b", "aXb", "a_b", "ab");
        assertThat(client.listQueues(request -> request.queueNamePrefix("a_")).queueUrls())
                .singleElement()
                .asString()
                .endsWith("/a_b");
        assertThat(client.listQueues(request -> request.queueNamePrefix("a%")).queueUrls())
                .isEmpty();
    }

    @Test
    void theStatisticsOfOneQueueLoadOnlyThatQueue() {
        assertLoadsAtMost(1, request("/statistics/queues/listed"));
    }

    @Test
    void theStatisticsChooseTheOldestQueueOfThatNameInAnyRegion() {
        ok(mns("/queues/twice").PUT(BodyPublishers.noBody()));
        TestAccount.on(server).sqs.createQueue(request -> request.queueName("twice"));
        for (String region : List.of("us-east-2", "eu-west-1", "us-east-1", "us-west-2")) {
            try (SqsClient client = TestAccount.on(server, ACCOUNT).sqsIn(region)) {
                client.createQueue(request -> request.queueName("twice"));
            }
        }

        assertThat(ok(request("/statistics/queues/twice"))).contains("arn:aws:sqs:us-east-2:" + ACCOUNT + ":twice");
        assertThat(Http.send(request("/statistics/queues/twic_")).statusCode()).isEqualTo(404);
        assertThat(Http.send(request("/statistics/queues/twice%00")).statusCode())
                .isIn(400, 404);
    }

    @Test
    void aChangeThatThisServerHasNotHeardOfShowsAtOnce() {
        ok(sqs("CreateQueue&QueueName=before"));
        ok(sns("CreateTopic&Name=before"));
        ok(mns("/queues/before").PUT(BodyPublishers.noBody()));
        ok(mns("/topics/before").PUT(BodyPublishers.noBody()));
        List<HttpRequest.Builder> lists = List.of(sqs("ListQueues"), sns("ListTopics"), mns("/queues"), mns("/topics"));
        assertThat(lists).allSatisfy(list -> assertThat(ok(list)).contains("before"));
        ok(request("/statistics/queues/before"));

        for (String table : List.of("queue", "topic")) {
            server.database().jdbc().update("UPDATE " + table + " SET name = 'renamed' WHERE name = 'before'");
        }

        assertThat(lists)
                .allSatisfy(list -> assertThat(ok(list)).contains("renamed").doesNotContain("before"));
        assertThat(Http.send(request("/statistics/queues/before")).statusCode()).isEqualTo(404);
        ok(request("/statistics/queues/renamed"));
    }

    @ParameterizedTest
    @MethodSource("pooledLists")
    void aListOfDefinitionsNeedsTheListingPool(HttpRequest.Builder list, String action, Errors errors) {
        int recorded = journal(action).size();

        whileThePoolIsFull(() -> {
            HttpResponse<String> refused = Http.send(list);
            assertThat(refused.statusCode()).isIn(400, 403, 429);
            assertThat(refused.body()).contains(errors.throttled);
        });

        assertThat(ok(list)).contains("listed");
        assertThat(journal(action)).hasSize(recorded + 2);
    }

    @Test
    void otherRequestsDoNotNeedTheListingPool() {
        String ociMessages = OCI + "/queues/" + ociQueue + "/messages";
        whileThePoolIsFull(() -> {
            listsOfNames().forEach(list -> ok((HttpRequest.Builder) list.get()[0]));
            assertThat(List.of(
                            sqs("GetQueueUrl&QueueName=listed"),
                            request("/statistics/queues/listed"),
                            sns("ListSubscriptionsByTopic&TopicArn=" + topic),
                            mns("/topics/listed/subscriptions").header("x-mns-with-meta", "true"),
                            management("ListSubscriptionByTopic&TopicName=listed"),
                            request(OCI + "/queues/" + ociQueue),
                            request(OCI + "/queues?id=" + ociQueue),
                            request(OCI + "/consumerGroups?id=" + ociGroup),
                            request(OCI + "/workRequests/" + workRequest),
                            request(OCI + "/workRequests?workRequestId=" + workRequest)))
                    .allSatisfy(read -> assertThat(ok(read)).contains("listed"));

            ok(sqs("SendMessage&MessageBody=flowing&QueueUrl=" + queue));
            ok(post(ociMessages, "{\"messages\": [{\"content\": \"flowing\"}]}"));
            ok(mns("/queues/listed/messages")
                    .POST(BodyPublishers.ofString("<Message><MessageBody>flowing</MessageBody></Message>")));
            assertThat(List.of(
                            sqs("ReceiveMessage&QueueUrl=" + queue),
                            request(ociMessages),
                            mns("/queues/listed/messages")))
                    .allSatisfy(receive -> assertThat(ok(receive)).contains("flowing"));
        });
    }

    @ParameterizedTest
    @MethodSource("pooledLists")
    void anInjectedDelayHoldsNoThreadOfThePool(HttpRequest.Builder list, String action) {
        int count = pool.threads() + 1;
        String fault = inject("""
                {"action": "%s", "delay": "10m", "times": %d}""".formatted(action, count));
        List<CompletableFuture<HttpResponse<String>>> delayed;
        try {
            delayed = Stream.generate(() -> Http.sendAsync(list)).limit(count).toList();
            await().pollDelay(Duration.ZERO)
                    .until(() -> json(request(fault)).get("hits").intValue() == count);

            ok(list);
            assertThat(delayed).noneMatch(CompletableFuture::isDone);
        } finally {
            ok(post(fault, "").DELETE());
        }
        assertThat(delayed)
                .allSatisfy(response -> assertThat(response)
                        .succeedsWithin(Patience.TIMEOUT)
                        .satisfies(done -> assertThat(done.body()).contains("listed")));
    }

    @ParameterizedTest
    @MethodSource("pooledLists")
    void anInjectedErrorHitsAPooledList(HttpRequest.Builder list, String action, Errors errors) {
        inject("""
                {"action": "%s", "error": "%s", "times": 1}""".formatted(action, errors.internal));

        assertThat(Http.send(list).statusCode()).isEqualTo(500);
        ok(list);
    }

    /** Repeats the request, because the count includes whatever the scheduled jobs load at the same time. */
    private static void assertLoadsAtMost(long definitions, HttpRequest.Builder read) {
        Statistics hibernate = server.bean(EntityManagerFactory.class)
                .unwrap(SessionFactory.class)
                .getStatistics();
        hibernate.setStatisticsEnabled(true);
        try {
            await().pollDelay(Duration.ZERO).untilAsserted(() -> {
                hibernate.clear();
                assertThat(ok(read)).contains("listed");
                assertThat(Arrays.stream(hibernate.getEntityNames())
                                .filter(entity -> entity.matches(".*\\.(Queue|Topic|Subscription)Entity"))
                                .map(entity ->
                                        hibernate.getEntityStatistics(entity).getLoadCount()))
                        .hasSize(3)
                        .allSatisfy(loaded -> assertThat(loaded).isLessThanOrEqualTo(definitions));
            });
        } finally {
            hibernate.setStatisticsEnabled(false);
        }
    }

    private static void whileThePoolIsFull(Runnable action) {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        try {
            BusyReadsIT.fill(pool, end);
            action.run();
        } finally {
            end.complete(true);
            await().pollDelay(Duration.ZERO)
                    .ignoreExceptions()
                    .until(() -> pool.submit(() -> true).join());
        }
    }

    private static JsonNode journal(String action) {
        return json(request("/_polyqueue/requests?action=" + action)).get("requests");
    }

    /** Adds a fault to the default accounts, and returns its path. */
    private static String inject(String fault) {
        return "/_polyqueue/faults/"
                + json(post("/_polyqueue/faults", fault)).get("id").stringValue();
    }

    private static String between(String xml, String element) {
        return StringUtils.substringBetween(xml, "<" + element + ">", "<");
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

    private static HttpRequest.Builder management(String actionAndParameters) {
        return request("/?Version=2022-01-19&Action=" + actionAndParameters);
    }

    private static HttpRequest.Builder sqs(String actionAndParameters) {
        return form("Version=2012-11-05&Action=" + actionAndParameters);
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
