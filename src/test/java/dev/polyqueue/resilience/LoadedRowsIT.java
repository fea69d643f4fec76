package dev.polyqueue.resilience;

import static dev.polyqueue.resilience.RawCalls.MAPPINGS;
import static dev.polyqueue.resilience.RawCalls.element;
import static dev.polyqueue.resilience.RawCalls.ok;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.function.Functions;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueLoader;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import jakarta.persistence.EntityManagerFactory;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.Test;

/** What a request loads does not grow with the neighbors of its resource, or with an account's deletions. */
@UsesExclusiveServer
class LoadedRowsIT {

    private static final int NEIGHBORS = 30;

    private final TestServer server = SharedServer.EXCLUSIVE.get();
    private final RawCalls calls = new RawCalls(server.url());
    private final RawOci oci = new RawOci(server.url());

    @Test
    void anSnsSubscriptionIsReadAndChangedByItself() {
        String topic = element(calls.sns("CreateTopic&Name=crowded"), "TopicArn");
        String subscribe = "Subscribe&Protocol=sms&TopicArn=" + topic + "&Endpoint=";
        IntStream.range(0, NEIGHBORS).forEach(i -> ok(calls.sns(subscribe + i)));
        HttpRequest.Builder read = calls.sns("GetTopicAttributes&TopicArn=" + topic);

        assertThat(loads("Subscription", () -> {
                    String arn = "&SubscriptionArn=" + element(calls.sns(subscribe + "777"), "SubscriptionArn");
                    ok(calls.sns("GetSubscriptionAttributes" + arn));
                    ok(calls.sns(
                            "SetSubscriptionAttributes&AttributeName=FilterPolicy&AttributeValue={\"a\":[1]}" + arn));
                    ok(calls.sns("Unsubscribe" + arn));
                    ok(calls.sns("ListTagsForResource&ResourceArn=" + topic));
                }))
                .isBetween(1L, 8L);

        assertThat(loads(
                        "Subscription",
                        () -> Stream.generate(() -> Http.sendAsync(read))
                                .limit(10)
                                .toList()
                                .forEach(answer ->
                                        assertThat(answer.join().statusCode()).isEqualTo(200))))
                .as("simultaneous readers of the whole topic share one copy")
                .isEqualTo(NEIGHBORS);
    }

    @Test
    void anMnsSubscriptionIsReadAndChangedByItselfAndAPublishReadsOnlyTheChange() {
        ok(calls.mnsPut("/topics/crowded"));
        IntStream.range(0, NEIGHBORS).forEach(i -> ok(calls.mnsSubscribe("crowded", "s" + i)));
        ok(calls.mnsPut("/queues/crowded"));
        HttpRequest.Builder publish = calls.mns("/topics/crowded/messages")
                .POST(BodyPublishers.ofString("<Message><MessageBody>news</MessageBody></Message>"));
        String path = "/topics/crowded/subscriptions/own";

        assertThat(loads("Subscription", () -> {
                    ok(calls.mnsSubscribe("crowded", "own"));
                    ok(calls.mns(path));
                    ok(calls.mns(path).DELETE());
                    ok(calls.mns("/topics/crowded"));
                }))
                .isBetween(1L, 4L);

        ok(publish);
        HttpRequest.Builder subscribe = calls.mns(path).PUT(BodyPublishers.ofString("""
                <Subscription><Endpoint>acs:mns:cn-hangzhou:1:queues/crowded</Endpoint>
                <NotifyContentFormat>SIMPLIFIED</NotifyContentFormat></Subscription>"""));
        // Both count, because a push of the first message may read the change before the publish does
        assertThat(loads("Subscription", () -> Stream.of(subscribe, publish).forEach(RawCalls::ok)))
                .isBetween(1L, 2L);
        assertThat(ok(calls.mns("/queues/crowded/messages"))).contains("news");
        ok(calls.mns("/topics/crowded").DELETE());
    }

    @Test
    void aMappingIsReadAndChangedByItselfAndARefreshReadsOnlyTheChanges() {
        ok(calls.sqs("CreateQueue&QueueName=mapped"));
        List<String> neighbors = IntStream.range(0, NEIGHBORS)
                .mapToObj(i -> createMapping("neighbor" + i))
                .toList();
        FunctionRegistry registry = server.bean(FunctionRegistry.class);

        try {
            assertThat(loads("Mapping", () -> {
                        String own = MAPPINGS + "/" + createMapping("own");
                        ok(calls.request(own));
                        ok(calls.post(own, "").PUT(BodyPublishers.ofString("{\"BatchSize\": 3}")));
                        assertThat(batchSizes(registry)).containsOnlyOnce(3).hasSize(NEIGHBORS + 1);
                        ok(calls.request(own).DELETE());
                        assertThat(batchSizes(registry)).containsOnly(10).hasSize(NEIGHBORS);
                    }))
                    .isBetween(1L, 12L);

            registry.refresh();
            assertThat(loads("Mapping", () -> {
                        server.database().jdbc().update("""
                                UPDATE event_source_mapping SET batch_size = 4 WHERE function_name = 'neighbor0';
                                DELETE FROM event_source_mapping WHERE function_name = 'neighbor1'""");
                        registry.refresh();
                    }))
                    .isOne();
            assertThat(batchSizes(registry)).containsOnlyOnce(4).hasSize(NEIGHBORS - 1);
        } finally {
            neighbors.forEach(id -> Http.send(calls.request(MAPPINGS + "/" + id).DELETE()));
        }
    }

    @Test
    void aListingOfMappingsReadsOnlyThoseOfItsFunctionOrQueue() {
        ok(calls.sqs("CreateQueue&QueueName=mapped"));
        List<String> all = IntStream.range(0, NEIGHBORS)
                .mapToObj(i -> createMapping("listed" + i))
                .toList();
        String bySource = MAPPINGS + "?EventSourceArn=arn:aws:sqs:us-east-1:000000000000:";

        try {
            assertThat(loads("Mapping", () -> {
                        assertThat(ok(calls.request(MAPPINGS + "?FunctionName=listed1")))
                                .contains(all.get(1));
                        assertThat(ok(calls.request(bySource + "mapped&FunctionName=listed2")))
                                .contains(all.get(2));
                        assertThat(ok(calls.request(bySource + "other"))).doesNotContain("UUID");
                    }))
                    .isEqualTo(2);
        } finally {
            all.forEach(id -> Http.send(calls.request(MAPPINGS + "/" + id).DELETE()));
        }
    }

    /** Otherwise its first messages would go to the default endpoint. */
    @Test
    void aNewMappingSeesTheFunctionThatAnotherServerHasJustDeclared() {
        ok(calls.sqs("CreateQueue&QueueName=mapped"));
        FunctionRegistry registry = server.bean(FunctionRegistry.class);
        registry.refresh();

        server.withoutJobs(() -> {
            server.database().jdbc().update("""
                    INSERT INTO remote_function (account, region, name, concurrency, allow_empty_answer, attached)
                    VALUES ('000000000000', 'us-east-1', 'elsewhere', 7, false, false)""");
            String mapping = createMapping("elsewhere");
            Functions known = registry.current();
            server.database().jdbc().update("DELETE FROM remote_function WHERE name = 'elsewhere'");
            ok(calls.request(MAPPINGS + "/" + mapping).DELETE());
            registry.refresh();

            FunctionKey key = new FunctionKey("000000000000", "us-east-1", "elsewhere");
            assertThat(known.definition(key).concurrency()).isEqualTo(7);
            assertThat(registry.current().byKey()).doesNotContainKey(key);
        });
    }

    private String createMapping(String function) {
        return StringUtils.substringBetween(ok(calls.post(MAPPINGS, """
                {"EventSourceArn": "arn:aws:sqs:us-east-1:000000000000:mapped", "FunctionName": "%s", "Enabled": false}
                """.formatted(function))), "\"UUID\":\"", "\"");
    }

    private static List<Integer> batchSizes(FunctionRegistry registry) {
        return registry.current().mappings().stream()
                .filter(mapping -> mapping.queue().name().equals("mapped"))
                .map(mapping -> mapping.definition().batchSize())
                .toList();
    }

    @Test
    void anOciQueueIsReadAndChangedByItselfAndAListingReadsOnlyTheChanges() {
        IntStream.range(0, NEIGHBORS).forEach(i -> createOciQueue("crowded", "neighbor" + i));
        String list = "/queues?compartmentId=crowded";
        List<String> neighbors = new ArrayList<>();
        server.withoutJobs(() -> neighbors.addAll(ids(list))); // what is read during a refresh is not cached

        assertThat(loads("Queue", () -> {
                    String own = createOciQueue("crowded", "own");
                    oci.get("/queues/" + own).ok();
                    oci.put("/queues/" + own, "{\"displayName\": \"renamed\"}").accepted();
                    assertThat(ids(list + "&displayName=renamed")).containsExactly(own);
                }))
                .isBetween(1L, 8L);

        server.withoutJobs(() -> {
            server.database().jdbc().update("""
                    UPDATE queue SET version = version + 1, attributes = attributes || '{"displayName": "elsewhere"}'
                    WHERE name = split_part(?, '.', 5)""", neighbors.get(0));
            assertThat(ids(list + "&displayName=elsewhere"))
                    .as("a change that nothing has announced")
                    .containsExactly(neighbors.get(0));
        });
        ids(list).forEach(id -> oci.delete("/queues/" + id).accepted());
    }

    @Test
    void aNewAccountCachesItsQueuesAsTheyAreStoredWithoutReadingThem() {
        String file = IntStream.range(0, NEIGHBORS)
                .mapToObj(i -> "{name: q" + i + "}")
                .collect(joining(", "));
        HttpRequest.Builder create =
                calls.post("/_polyqueue/accounts", "{\"queues\": \"sqs: {queues: [" + file + "]}\"}");
        List<String> accounts = new ArrayList<>();

        try {
            assertThat(loads(
                            "Queue",
                            () -> accounts.add(StringUtils.substringBetween(ok(create), "\"account\":\"", "\""))))
                    .isZero();

            assertThat(server.bean(QueueService.class).outlines(accounts.getFirst()))
                    .hasSize(NEIGHBORS)
                    .allSatisfy(
                            outline -> assertThat(server.bean(QueueCache.class).cached(outline.key()))
                                    .isEqualTo(server.bean(QueueLoader.class).find(outline.key())));
        } finally {
            accounts.forEach(account ->
                    ok(calls.request("/_polyqueue/accounts/" + account).DELETE()));
        }
    }

    @Test
    void aCheckReadsOnlyTheQueuesThatHaveChanged() {
        String file = IntStream.range(0, NEIGHBORS)
                .mapToObj(i -> "{name: q" + i + "}")
                .collect(joining(", "));
        String created = ok(calls.post("/_polyqueue/accounts", "{\"queues\": \"sqs: {queues: [" + file + "]}\"}"));
        String account = StringUtils.substringBetween(created, "\"account\":\"", "\"");
        HttpRequest.Builder check = calls.request("/_polyqueue/events?queue=q0&account=" + account);

        try {
            // What is read during a refresh is not cached
            server.withoutJobs(() -> ok(calls.post("/_polyqueue/reset?account=" + account, "")));
            assertThat(loads("Queue", () -> ok(check))).isZero();

            server.withoutJobs(() -> {
                server.database().jdbc().update("""
                        UPDATE queue SET version = version + 1, visibility_timeout_ms = 7000
                        WHERE account = ? AND name = 'q1'""", account);
                assertThat(server.bean(QueueService.class).outlines(account))
                        .as("a change that nothing has announced")
                        .hasSize(NEIGHBORS)
                        .filteredOn(
                                queue -> queue.settings().visibilityTimeout().toSeconds() == 7)
                        .extracting(queue -> queue.key().name())
                        .containsExactly("q1");
            });
            assertThat(loads("Queue", () -> ok(check)))
                    .as("it is read only once")
                    .isZero();
        } finally {
            ok(calls.request("/_polyqueue/accounts/" + account).DELETE());
        }
    }

    @Test
    void aResetReadsOnlyTheQueuesThatHaveChangedAndCachesThemAsTheyAreStored() {
        IntStream.range(0, NEIGHBORS).forEach(i -> ok(calls.sqs("CreateQueue&QueueName=reset" + i)));
        createOciQueue("reset", "grouped");
        HttpRequest.Builder reset = calls.post("/_polyqueue/reset", "");
        QueueService queues = server.bean(QueueService.class);
        server.withoutJobs(() -> ok(reset)); // what is read during a refresh is not cached

        assertThat(loads("Queue", () -> ok(reset))).isZero();

        server.withoutJobs(() -> {
            server.database().jdbc().update("""
                    UPDATE queue SET version = version + 1, paused_until = 1 WHERE name = 'reset2'""");
            assertThat(queues.outlines(null)).anyMatch(queue -> !queue.pauses().isEmpty());
            server.database().jdbc().update("""
                    UPDATE queue SET version = version + 1, visibility_timeout_ms = 7000 WHERE name = 'reset1'""");
            ok(reset);
            assertThat(queues.outlines(null))
                    .hasSizeGreaterThan(NEIGHBORS)
                    .allSatisfy(
                            outline -> assertThat(server.bean(QueueCache.class).cached(outline.key()))
                                    .isEqualTo(server.bean(QueueLoader.class).find(outline.key())));
        });
    }

    @Test
    void ociReadsOnlyTheDeletedResourcesThatItReturns() {
        String queue = createOciQueue("kept", "parent");
        List<String> queues = new ArrayList<>();
        List<String> groups = new ArrayList<>();
        for (int i = 10; i < 10 + NEIGHBORS; i++) {
            String deleted = createOciQueue("deletions", "gone" + i);
            String group = calls.createInOci("/consumerGroups", """
                    {"displayName": "gone%d", "queueId": "%s"}""".formatted(i, queue));
            oci.delete("/queues/" + deleted).accepted();
            oci.delete("/consumerGroups/" + group).accepted();
            queues.add(deleted);
            groups.add(group);
        }
        // Reading any record but the first three of each kind now fails the request
        String beyond = "WHERE name BETWEEN 'gone13' AND 'gone99'";
        server.database().jdbc().update("UPDATE deleted_resource SET last_state = 'unreadable' " + beyond);
        String page = "&sortBy=displayName&limit=2";

        try {
            assertThat(loads("WorkRequest", () -> {
                        assertThat(ids("/queues?compartmentId=deletions" + page))
                                .isEqualTo(queues.subList(0, 2));
                        assertThat(ids("/queues?displayName=gone11")).containsExactly(queues.get(1));
                        assertThat(ids("/queues?displayName=parent")).containsExactly(queue);
                        assertThat(ids("/consumerGroups?lifecycleState=DELETED&queueId=" + queue + page))
                                .isEqualTo(groups.subList(0, 2));
                        assertThat(oci.get("/queues/" + queues.get(0)).body()).contains("DELETED");
                        assertThat(oci.get("/consumerGroups/" + groups.get(0)).body())
                                .contains("DELETED", "gone10");
                    }))
                    .isZero();
        } finally {
            server.database().jdbc().update("DELETE FROM deleted_resource " + beyond);
        }
    }

    @Test
    void ociPagesMergeExistingAndDeletedQueuesInEveryOrder() {
        List<String> names = List.of("a", "b\\u0000", "c", "c", "c", "\uff5e", "\ud83d\ude00");
        for (int i = 0; i < names.size(); i++) {
            String queue = createOciQueue("paged", names.get(i));
            if (i % 3 != 0) {
                oci.delete("/queues/" + queue).accepted();
            }
        }

        for (String by : List.of("displayName", "timeCreated")) {
            for (String order : List.of("ASC", "DESC")) {
                String list = "/queues?compartmentId=paged&sortBy=" + by + "&sortOrder=" + order;
                RawOci.Answer page = oci.get(list + "&limit=1");
                List<String> paged = new ArrayList<>(page.texts("/items", "id"));
                while (page.has("opc-next-page")) {
                    page = oci.get(list + "&limit=1&page=" + page.header("opc-next-page"));
                    paged.addAll(page.texts("/items", "id"));
                }
                assertThat(paged).hasSameSizeAs(names).isEqualTo(ids(list));
            }
        }
    }

    private String createOciQueue(String compartment, String name) {
        return calls.createInOci("/queues", """
                {"displayName": "%s", "compartmentId": "%s", "capabilities": [{"type": "CONSUMER_GROUPS"}]}
                """.formatted(name, compartment));
    }

    private List<String> ids(String list) {
        return oci.get(list).ok().texts("/items", "id");
    }

    /** Counts the rows of an entity that the server loads during some requests. */
    private long loads(String entity, Runnable requests) {
        Statistics hibernate = server.bean(EntityManagerFactory.class)
                .unwrap(SessionFactory.class)
                .getStatistics();
        server.withoutJobs(() -> {
            hibernate.clear();
            hibernate.setStatisticsEnabled(true);
            try {
                requests.run();
            } finally {
                hibernate.setStatisticsEnabled(false);
            }
        });
        String name = Stream.of(hibernate.getEntityNames())
                .filter(each -> each.endsWith("." + entity + "Entity"))
                .findFirst()
                .orElseThrow();
        return hibernate.getEntityStatistics(name).getLoadCount();
    }
}
