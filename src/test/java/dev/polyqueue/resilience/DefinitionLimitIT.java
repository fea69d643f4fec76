package dev.polyqueue.resilience;

import static dev.polyqueue.resilience.RawCalls.MAPPINGS;
import static dev.polyqueue.resilience.RawCalls.element;
import static dev.polyqueue.resilience.RawCalls.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.testtools.CreatedAccount;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.engine.DefinitionLimitException;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.function.MappingDefinition;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.testtools.TestAccountService;
import dev.polyqueue.engine.transaction.DefinitionLimit;
import dev.polyqueue.engine.transaction.DefinitionSizeRepository;
import dev.polyqueue.platform.settings.PolyqueueSettings;
import dev.polyqueue.provisioning.DeclaredQueues;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limit on stored definitions. {@code MemoryLimitIT} tests the effect on the heap. */
@UsesExclusiveServer
class DefinitionLimitIT {

    private static final String OCI_QUEUE = """
            {"displayName": "%s", "compartmentId": "ocid1.compartment.oc1..limit",
             "capabilities": [{"type": "CONSUMER_GROUPS"}], "freeformTags": {"team": "billing"}}""";
    private static final String FILTER = "&AttributeName=FilterPolicy&AttributeValue=";

    private final TestServer server = SharedServer.EXCLUSIVE.get();
    private final RawCalls calls = new RawCalls(server.url());
    private final RawOci oci = new RawOci(server.url());

    @Test
    void eachApiRefusesGrowthWithItsQuotaErrorAndStoresNothing() {
        String queue = element(calls.sqs("CreateQueue&QueueName=grown"), "QueueUrl");
        String topic = element(calls.sns("CreateTopic&Name=grown"), "TopicArn");
        String subscribe = "Subscribe&Protocol=sms&TopicArn=" + topic + "&Endpoint=";
        String subscription = element(calls.sns(subscribe + "1"), "SubscriptionArn");
        String ociQueue = calls.createInOci("/queues", OCI_QUEUE.formatted("grown"));
        ok(calls.mnsPut("/topics/grown"));
        long before = storedBytes();

        aboveTheLimit(() -> {
            refused(calls.sqs("CreateQueue&QueueName=refused"), 403, "OverLimit");
            refused(calls.sqs("TagQueue&Tag.1.Key=a&Tag.1.Value=b&QueueUrl=" + queue), 403, "OverLimit");
            refused(calls.sns("CreateTopic&Name=refused"), 403, "TopicLimitExceeded");
            refused(
                    calls.sns("SetTopicAttributes&AttributeName=DisplayName&AttributeValue=a&TopicArn=" + topic),
                    403,
                    "TopicLimitExceeded");
            refused(calls.sns(subscribe + "2"), 403, "SubscriptionLimitExceeded");
            refused(
                    calls.sns("SetSubscriptionAttributes&SubscriptionArn=" + subscription + FILTER + "{\"a\":[1]}"),
                    403,
                    "SubscriptionLimitExceeded");
            refused(mapping(topic.replace(":sns:", ":sqs:")), 400, "");
            refused(calls.post(RawOci.VERSION + "/queues", OCI_QUEUE.formatted("refused")), 400, "LimitExceeded");
            refused(calls.post(RawOci.VERSION + "/consumerGroups", group(ociQueue)), 400, "LimitExceeded");
            refused(calls.mnsPut("/queues/refused"), 400, "QueueNumExceededLimit");
            refused(calls.mnsPut("/topics/refused"), 400, "QueueNumExceededLimit");
            refused(calls.mnsSubscribe("grown", "refused"), 400, "QueueNumExceededLimit");
            refused(calls.post("/_polyqueue/topics?api=sns", "{\"name\": \"refused\"}"), 400, "LimitExceeded");
        });

        assertThat(storedBytes()).isEqualTo(before);
        assertThat(element(calls.sns("ListSubscriptionsByTopic&TopicArn=" + topic), "Endpoint"))
                .isEqualTo("1");
        ok(calls.sns(subscribe + "2"));
    }

    @Test
    void aboveTheLimitEverythingCanStillBeUsedShrunkAndDeleted() {
        long before = storedBytes();
        String create = "CreateQueue&QueueName=shrunk&Tag.1.Key=a&Tag.1.Value=b";
        String queue = "&QueueUrl=" + element(calls.sqs(create), "QueueUrl");
        String topic = element(calls.sns("CreateTopic&Name=shrunk"), "TopicArn");
        String arn = topic.replace(":sns:", ":sqs:");
        String subscribe = "Subscribe&Protocol=sqs&TopicArn=" + topic + "&Endpoint=" + arn;
        String subscription = "&SubscriptionArn=" + element(calls.sns(subscribe), "SubscriptionArn");
        ok(calls.sns("SetSubscriptionAttributes" + subscription + FILTER + "{\"a\":[1,2]}"));
        String mapping = StringUtils.substringBetween(ok(mapping(arn)), "\"UUID\":\"", "\"");
        String ociQueue = calls.createInOci("/queues", OCI_QUEUE.formatted("shrunk"));
        String ociGroup = calls.createInOci("/consumerGroups", group(ociQueue));
        ok(calls.mnsPut("/topics/shrunk"));
        ok(calls.mnsSubscribe("shrunk", "s"));

        aboveTheLimit(() -> {
            ok(calls.sqs(create));
            ok(calls.sns(subscribe));
            ok(calls.sqs("SetQueueAttributes&Attribute.1.Name=VisibilityTimeout&Attribute.1.Value=3000" + queue));
            ok(calls.sqs("SendMessage&MessageBody=a" + queue));
            ok(calls.sqs("PurgeQueue" + queue));
            oci.post("/queues/" + ociQueue + "/actions/purge", "{\"purgeType\": \"BOTH\"}")
                    .accepted();
            ok(calls.sqs("UntagQueue&TagKey.1=a" + queue));
            ok(calls.sns("SetSubscriptionAttributes" + subscription + FILTER + "{\"a\":[1]}"));

            ok(calls.request(MAPPINGS + "/" + mapping).DELETE());
            ok(calls.sns("Unsubscribe" + subscription));
            ok(calls.sns("DeleteTopic&TopicArn=" + topic));
            ok(calls.sqs("DeleteQueue" + queue));
            oci.delete("/consumerGroups/" + ociGroup).accepted();
            oci.delete("/queues/" + ociQueue).accepted();
            ok(calls.mns("/topics/shrunk").DELETE());
        });

        assertThat(storedBytes()).isEqualTo(before);
    }

    @Test
    void theOperatorsFilesAreExemptButUploadsAreNot(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("q.yaml"), "sqs: {queues: [{name: declared}]}");
        DeclaredQueues files = server.bean(DeclaredQueues.class);
        HttpRequest.Builder find = calls.sqs("GetQueueUrl&QueueName=declared");
        Runnable delete = () -> ok(calls.sqs("DeleteQueue&QueueUrl=" + element(find, "QueueUrl")));
        try {
            aboveTheLimit(() -> {
                files.applyLeaseFiles(folder, "q.yaml");
                delete.run();
                ok(calls.post("/_polyqueue/reset", "{}"));
                delete.run();

                String upload = "{\"queues\": \"sqs: {queues: [{name: uploaded}]}\"}";
                refused(
                        calls.post("/_polyqueue/accounts/default", "").PUT(BodyPublishers.ofString(upload)),
                        400,
                        "LimitExceeded");
                assertThat(Http.send(find).body()).as("after a refusal").contains("NonExistentQueue");
                ok(calls.post("/_polyqueue/accounts/default", "").PUT(BodyPublishers.ofString("{}")));
                delete.run();
            });
        } finally {
            files.forgetLeaseFiles();
        }
    }

    @Test
    void anAccountThatDoesNotFitLeavesNothingAndBlocksNoOther() {
        long before = storedBytes();
        long accounts = count("test_account");

        withRoomFor(100_000, () -> {
            refused(calls.post("/_polyqueue/accounts", CreatedAccount.body(queues(121))), 400, "LimitExceeded");
            assertThat(count("queue WHERE name LIKE 'part-%'")).isZero();
            assertThat(count("test_account")).isEqualTo(accounts);

            try (CreatedAccount account = CreatedAccount.on(server, queues(60))) {
                assertThat(account.queues()).hasSize(60);
                ok(calls.request("/_polyqueue/accounts/" + account.tools.number).DELETE());
            }
        });

        assertThat(storedBytes()).isEqualTo(before);
        assertThat(count("test_account")).isEqualTo(accounts);
    }

    @Test
    void simultaneousAccountsCannotShareTheSameRoom() {
        HttpRequest.Builder create = calls.post(
                "/_polyqueue/accounts", CreatedAccount.body(queues(60) + "\nlambda: {functions: [{name: last}]}"));
        String waiting = "pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";

        withRoomFor(100_000, () -> {
            try (HeldLock last = new HeldLock(server.database(), "LOCK TABLE remote_function IN SHARE MODE")) {
                var first = last.block(() -> Http.send(create));
                var second = Background.call(() -> Http.send(create));
                await().until(() -> count(waiting) >= 2);
                last.commit();

                List<HttpResponse<String>> responses = List.of(
                        Background.result("the first account", first), Background.result("the second one", second));
                responses.stream()
                        .filter(response -> response.statusCode() == 201)
                        .map(response -> StringUtils.substringBetween(response.body(), "\"account\":\"", "\""))
                        .forEach(account -> ok(
                                calls.request("/_polyqueue/accounts/" + account).DELETE()));
                assertThat(responses).map(HttpResponse::statusCode).containsExactlyInAnyOrder(201, 400);
            }
        });
    }

    @Test
    void anAccountIsDeclaredAlthoughAnotherServerHasJustCreatedItsTrigger() {
        FunctionService functions = server.bean(FunctionService.class);
        TestAccountService accounts = server.bean(TestAccountService.class);
        QueueKey queue = new QueueKey(Provider.AWS, "137000000005", "us-east-1", "raced");
        MappingDefinition disabled =
                new MappingDefinition("f", false, 1, Duration.ZERO, false, List.of(), null, Map.of(), Map.of());
        assertThat(functions.createMappingIfAbsent(queue, disabled)).isPresent();

        accounts.declare(
                queue.account(),
                "[]",
                "[]",
                false,
                () -> assertThat(functions.createMappingIfAbsent(queue, disabled))
                        .isEmpty());

        assertThat(accounts.queues(List.of(queue.account()))).containsOnlyKeys(queue.account());
        ok(calls.request("/_polyqueue/accounts/" + queue.account()).DELETE());
    }

    @Test
    void anAccountIsDeclaredAlthoughItsQueueIsCreatedAfterTheLookup() {
        QueueService queues = server.bean(QueueService.class);
        TestAccountService accounts = server.bean(TestAccountService.class);
        ok(calls.sqs("CreateQueue&QueueName=model"));
        Queue model = queues.find(new QueueKey(Provider.AWS, "000000000000", "us-east-1", "model"))
                .orElseThrow();
        QueueDraft raced = new QueueDraft(model.key().sibling("raced"), model.kind(), model.definition());
        List<Boolean> found = new ArrayList<>();

        accounts.declare("137000000006", "[]", "[]", false, () -> {
            found.add(queues.find(raced.key()).isPresent());
            ok(calls.sqs("CreateQueue&QueueName=raced"));
            assertThat(queues.create(raced)).isEmpty();
        });

        assertThat(found).containsExactly(false, true);
        accounts.remove("137000000006");
        List.of(model.key(), raced.key()).forEach(queues::delete);
    }

    /** What others can see while the server is halfway is what would remain if it were killed then. */
    @Test
    void noPartOfAnAccountIsCommittedBeforeAllOfIt() {
        String file = """
                sqs: {queues: [{name: halfway}]}
                oci: {queues: [{displayName: halfway, compartmentId: c}]}
                mns: {queues: [{name: halfway}]}
                lambda: {functions: [{name: halfway}]}""";
        List<String> tables = List.of("test_account", "queue", "work_request", "remote_function");
        List<Long> before = tables.stream().map(this::count).toList();

        try (HeldLock last = new HeldLock(server.database(), "LOCK TABLE remote_function IN SHARE MODE")) {
            CompletableFuture<CreatedAccount> created = last.block(() -> CreatedAccount.on(server, file));
            assertThat(tables).map(this::count).isEqualTo(before);

            last.commit();
            try (CreatedAccount account = Background.result("the account", created)) {
                assertThat(account.queues()).hasSize(3);
                assertThat(server.bean(FunctionRegistry.class).current().byKey().keySet())
                        .anyMatch(function -> function.account().equals(account.tools.number));
            }
        }
    }

    @Test
    void aRefusedDeclarationChangesNothingInAnExistingAccount() {
        try (CreatedAccount account = CreatedAccount.on(server, "sqs: {queues: [{name: part-0}]}")) {
            String timeout = "GetQueueAttributes&AttributeName.1=VisibilityTimeout&QueueUrl=" + account.url("part-0");
            HttpRequest.Builder declare = calls.post("/_polyqueue/accounts/" + account.tools.number, "")
                    .PUT(BodyPublishers.ofString(CreatedAccount.body(queues(20))));

            withRoomFor(10_000, () -> refused(declare, 400, "LimitExceeded"));
            assertThat(account.queues()).containsExactly("SQS part-0");
            assertThat(element(calls.sqs(timeout), "Value")).isEqualTo("30");

            ok(declare);
            assertThat(account.queues()).hasSize(20);
            assertThat(element(calls.sqs(timeout), "Value")).isEqualTo("7");
            ok(calls.request("/_polyqueue/accounts/" + account.tools.number).DELETE());
        }
    }

    private static String queues(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "{name: part-" + i + ", VisibilityTimeout: 7}")
                .collect(Collectors.joining(", ", "sqs: {queues: [", "]}"));
    }

    private long count(String rows) {
        return Objects.requireNonNull(
                server.database().jdbc().queryForObject("SELECT count(*) FROM " + rows, Long.class));
    }

    @Test
    void topicsCanBeLoadedTogetherOnlyIfTheyFitIntoTheLimit() {
        String topic = element(calls.sns("CreateTopic&Name=loaded"), "TopicArn");
        ok(calls.sns("Subscribe&Protocol=sms&Endpoint=1&TopicArn=" + topic + "&Attributes.entry.1.key=FilterPolicy"
                + "&Attributes.entry.1.value={\"a\":[\"" + "x".repeat(2_000) + "\"]}"));
        DefinitionLimit small = new DefinitionLimit(server.bean(DefinitionSizeRepository.class), 2_000);

        assertThatThrownBy(() -> small.checkTopicsLoadable(null)).isInstanceOf(DefinitionLimitException.class);
        small.checkTopicsLoadable(Set.of("another"));
    }

    @Test
    void anOutlineKeepsNoTagsOfConsumerGroups() {
        String queueId = calls.createInOci("/queues", OCI_QUEUE.formatted("outlined"));
        calls.createInOci("/consumerGroups", """
                {"displayName": "tagged", "queueId": "%s", "freeformTags": {"a": "b"}}""".formatted(queueId));

        assertThat(server.bean(QueueService.class).outlines(null).stream()
                        .flatMap(queue -> queue.allConsumerGroups().stream())
                        .map(ConsumerGroup::definition))
                .anyMatch(group -> group.attributes().containsValue("tagged"))
                .allMatch(group -> group.tags().isEmpty());
    }

    @Test
    void tenThousandOrdinaryQueuesFitIntoTheDefaultLimitOfA384MbHeap() {
        String policy = """
                {"Statement": [{"Effect": "Allow", "Principal": {"Service": "sns.amazonaws.com"},
                 "Action": "sqs:SendMessage", "Resource": "arn:aws:sqs:us-east-1:000000000000:ordinary",
                 "Condition": {"ArnEquals": {"aws:SourceArn": "arn:aws:sns:us-east-1:000000000000:orders"}}}]}""";
        List<Runnable> creations = List.of(
                () -> ok(calls.sqs("CreateQueue&QueueName=ordinary&Tag.1.Key=team&Tag.1.Value=billing"
                        + "&Attribute.1.Name=Policy&Attribute.1.Value=" + policy)),
                () -> calls.createInOci("/queues", OCI_QUEUE.formatted("ordinary")),
                () -> ok(calls.mnsPut("/queues/ordinary")));

        assertThat(creations).allSatisfy(creation -> {
            long before = storedBytes();
            creation.run();
            assertThat(10_000 * (storedBytes() - before)).isBetween(10_000_000L, (384L << 20) / 12);
        });
    }

    private HttpRequest.Builder mapping(String queueArn) {
        return calls.post(MAPPINGS, """
                {"FunctionName": "limited", "EventSourceArn": "%s", "Enabled": false}""".formatted(queueArn));
    }

    private static String group(String queueId) {
        return "{\"displayName\": \"group\", \"queueId\": \"" + queueId + "\"}";
    }

    private static void refused(HttpRequest.Builder request, int status, String code) {
        HttpResponse<String> response = Http.send(request);
        assertThat(response.body()).contains(code, "POLYQUEUE_DEFINITION_LIMIT");
        assertThat(response.statusCode()).isEqualTo(status);
    }

    /** As after an upgrade, or a restart with a smaller heap. */
    private void aboveTheLimit(Runnable action) {
        withMoreBytes(1L << 40, action);
    }

    private void withRoomFor(long bytes, Runnable action) {
        withMoreBytes(server.bean(PolyqueueSettings.class).definitionLimitBytes() - storedBytes() - bytes, action);
    }

    private void withMoreBytes(long bytes, Runnable action) {
        String add = "UPDATE definition_size SET bytes = bytes + ? WHERE id = 1";
        server.database().jdbc().update(add, bytes);
        try {
            action.run();
        } finally {
            server.database().jdbc().update(add, -bytes);
        }
    }

    private long storedBytes() {
        return Objects.requireNonNull(
                server.database().jdbc().queryForObject("SELECT sum(bytes) FROM definition_size", Long.class));
    }
}
