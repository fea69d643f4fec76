package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static dev.polyqueue.admin.testtools.Replies.values;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.client.CloudTopic;
import com.aliyun.mns.model.Base64TopicMessage;
import com.aliyun.mns.model.SubscriptionMeta;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SqsException;

/** Checks fail when they should, and say why. */
class ChecksIT {

    private final TestAccount account = TestAccount.shared();

    @Test
    void anExactCountFailsWithMoreAndWithFewer() {
        String invoices = account.createQueue("invoices");
        account.send(invoices, "{\"order\":42}");
        account.send(invoices, "{\"order\":42}");
        account.send(invoices, "{\"order\":41}");
        String sent = "events?queue=invoices&type=sent&body.order=";

        assertThat(values(account.get(sent + "42&atLeast=1"), "account"))
                .containsExactly(account.number, account.number);
        assertThat(values(account.get(sent + "42&exactly=2"), "queue")).hasSize(2);
        assertThat(values(account.get(sent + "40&exactly=0&allowPending=true"), "queue"))
                .isEmpty();
        assertThat(failure(account.get(sent + "42&exactly=1"), 409, "UnexpectedEvent"))
                .startsWith("Expected exactly 1 sent event in invoices with body.order=42, but found 2:\n");
        assertThat(failure(account.get(sent + "41&exactly=0"), 409, "UnexpectedEvent"))
                .startsWith("Expected no sent event in invoices with body.order=41, but found 1:\n");
        assertThat(failure(account.get(sent + "41&exactly=2&wait=0.05"), 408, "Timeout"))
                .startsWith("Expected exactly 2 sent events in invoices with body.order=41 within 50 ms, but found 1.")
                .containsOnlyOnce("has body.order=42");
    }

    @Test
    void aQueueInAnotherAccountIsFoundByEachOfItsNames() {
        String id = account.number;
        try (CreatedAccount other = CreatedAccount.with("""
                sqs: {queues: [{name: orders%1$s}]}
                mns: {queues: [{name: mails%1$s}]}
                oci:
                  compartmentId: shop
                  queues:
                    - displayName: jobs%1$s
                      capabilities: [{type: CONSUMER_GROUPS}]
                      consumerGroups: [{displayName: audit%1$s}]
                """.formatted(id))) {
            String jobs = "jobs" + id;
            for (String name : List.of(
                    other.url("orders" + id),
                    "mails" + id,
                    jobs,
                    jobs + "-dlq",
                    jobs + "@shop",
                    other.ocid(jobs),
                    "audit" + id)) {
                assertThat(failure(account.get("events?queue=" + TestAccount.encode(name)), 409, "UnknownQueue"))
                        .contains("That name exists in account " + other.tools.number + ".");
            }
            assertThat(failure(account.get("events?queue=my-orders" + id), 409, "UnknownQueue"))
                    .doesNotContain("That name exists");
        }
    }

    @Test
    void anAbsenceCheckWaitsForTheConsumer() {
        String orders = account.createQueue("orders");
        String invoices = account.createQueue("invoices");
        account.send(orders, "order");
        Message order = account.receive(orders).get(0);

        CompletableFuture<Reply> none = account.begin("GET", "events?queue=invoices&exactly=0&settle=60s", "");
        failure(account.get("events?queue=invoices&wait=500ms"), 408, "Timeout"); // longer than the quiet period
        account.send(invoices, "invoice");
        account.delete(orders, order);

        assertThat(failure(none.join(), 409, "UnexpectedEvent")).contains("sent in invoices", "\"invoice\"\n");
    }

    @Test
    void aFailureNamesTheMessageThatIsStuckAndTheRequestThatWasRefused() {
        String orders = account.createQueue("orders");
        account.createQueue("invoices");
        String id = account.send(orders, "{\"id\":42}");
        account.receive(orders);
        for (int i = 0; i < 3; i++) {
            account.send(orders, "later " + i);
        }
        assertThatThrownBy(() -> account.send(orders + "-typo", "invoice")).isInstanceOf(SqsException.class);

        String text = failure(account.get("events?queue=invoices&type=sent&atLeast=1"), 408, "Timeout");
        Reply report = account.get("report");

        String stuck = id + " {\"id\":42} was received 1 time and never deleted; it is in flight in orders";
        String link = TestServer.shared().url() + "/console/#/tail?account=" + account.number + "&after=0";
        assertThat(text)
                .startsWith("Expected at least 1 sent event in invoices, but found none.\n")
                .containsSubsequence(stuck, "(and 2 others like it)", "orders-typo")
                .containsOnlyOnce("has not been received")
                .endsWith(link);
        assertThat(report.at("/message").stringValue())
                .contains("received in orders: " + id, stuck, "orders-typo")
                .endsWith(link);
    }

    @Test
    void activityBeforeAResetCountsOnlyOnRequest() {
        String orders = account.createQueue("orders");
        account.send(orders, "earlier");
        account.post("reset", "");
        account.send(orders, "later");

        assertThat(values(account.get("events?queue=orders&exactly=1"), "body")).containsExactly("later");
        assertThat(values(account.get("events?type=sent&after=0"), "body")).containsExactly("earlier", "later");
        assertThat(failure(account.get("queues/orders/idle"), 408, "Timeout"))
                .contains("found 1 visible", "later")
                .doesNotContain("earlier", "after=0");
    }

    @Test
    void anUnknownQueueFailsEveryCheckAndList() {
        String name = "only-" + account.number;
        account.createQueue("orders");
        TestAccount other = TestAccount.shared();
        other.createQueue(name);

        for (String path : List.of("events?queue=order", "events?queue=order&exactly=0", "queues/order/idle")) {
            assertThat(failure(account.get(path), 409, "UnknownQueue"))
                    .startsWith(
                            "There is no queue named order in account " + account.number + ". Did you mean orders?");
        }
        assertThat(failure(account.get("events?queue=" + name + "&wait=1ms"), 408, "UnknownQueue"))
                .contains("The only one is orders. That name exists in account " + other.number + ".");
        failure(account.get("events?topic=orders&exactly=0"), 409, "UnknownTopic");
        failure(account.get("events?queue=orders&consumerGroup=billing&exactly=0"), 409, "UnknownConsumerGroup");
    }

    @Test
    void aQueueMayBeCreatedLateAndDeletedEarly() {
        CompletableFuture<Reply> check = account.begin("GET", "events?queue=late&type=sent&wait=60s", "");
        failure(account.get("events?queue=late&wait=100ms"), 408, "UnknownQueue");
        String late = account.createQueue("late");
        account.send(late, "one");
        account.sqs.deleteQueue(delete -> delete.queueUrl(late));

        assertThat(values(check.join(), "body")).containsExactly("one");
        assertThat(values(account.get("events?queue=late&type=sent&exactly=1"), "body"))
                .containsExactly("one");
    }

    @Test
    void nothingCanBeProvedInAnAccountThatTheApplicationDoesNotUse() {
        String name = "orders-" + account.number;
        try (CreatedAccount test = CreatedAccount.with("sqs: {queues: [{name: %s}]}".formatted(name))) {
            String none = "events?queue=" + name + "&type=deleted&exactly=0&allowPending=true";
            assertThat(test.tools.get("queues/" + name + "/idle").status()).isEqualTo(200);
            assertThat(test.tools.get("warnings").at("/warnings/0").stringValue())
                    .contains("no message reached");
            test.tools.send(test.url(name), "order");
            assertThat(values(test.tools.get(none), "type")).isEmpty();

            TestAccount application = TestAccount.on(TestServer.shared(), "credentials-of-its-own");
            String queue = application.createQueue(name);
            application.receive(queue);

            String cause = "The application seems to be using the default account 000000000000";
            assertThat(failure(test.tools.get(none), 409, "WrongAccount")).containsOnlyOnce(cause);
            assertThat(failure(test.tools.get("events?type=deleted&atLeast=1"), 408, "Timeout"))
                    .contains(cause);
            test.tools.receive(test.url(name));
            assertThat(values(test.tools.get(none + "&settle=0"), "type")).isEmpty();
            application.sqs.deleteQueue(delete -> delete.queueUrl(queue));
        }
    }

    @Test
    void anApplicationInAnotherRegionIsNoticedAlthoughTheTestUsesTheAccount() {
        try (CreatedAccount test = CreatedAccount.with("sqs: {queues: [{name: orders, region: eu-west-1}]}");
                SqsClient european = SqsClient.builder()
                        .endpointOverride(URI.create(TestServer.shared().url()))
                        .region(Region.EU_WEST_1)
                        .credentialsProvider(() -> AwsBasicCredentials.create(test.tools.number, "any"))
                        .build()) {
            assertThat(test.view.path("region").asString()).isEqualTo("eu-west-1");
            european.sendMessage(order -> order.queueUrl(test.url("orders")).messageBody("order"));

            assertThatExceptionOfType(SqsException.class).isThrownBy(() -> test.tools.receive(test.url("orders")));

            assertThat(failure(
                            test.tools.get("events?queue=orders&type=deleted&exactly=0&settle=0"), 409, "WrongAccount"))
                    .contains("Every receive in account " + test.tools.number + " was rejected")
                    .contains("Its SQS queues are in eu-west-1");
        }
    }

    @Test
    void aClientThatFindsNoQueueInTheDefaultAccountIsMentioned() {
        try (CreatedAccount test = CreatedAccount.with("sqs: {queues: [{name: never-named}]}")) {
            test.tools.send(test.url("never-named"), "order");
            TestAccount application = TestAccount.on(TestServer.shared(), "credentials-of-its-own");

            assertThatExceptionOfType(SqsException.class).isThrownBy(() -> application.receive(""));

            assertThat(failure(test.tools.get("events?type=deleted&atLeast=1"), 408, "Timeout"))
                    .contains("a client is trying to receive in the default account");
        }
    }

    @Test
    void aTopicHasEventsAndItsQueuesHaveTheDecodedMessage() {
        String file = """
                mns:
                  queues: [{name: mails}]
                  topics: [{name: news}, {name: unread}]
                """;
        try (CreatedAccount test = CreatedAccount.with(file)) {
            CloudTopic news = test.mns.getTopicRef("news");
            for (String queue : List.of("mails", "missing")) {
                SubscriptionMeta subscription = new SubscriptionMeta();
                subscription.setSubscriptionName("to-" + queue);
                subscription.setEndpoint("acs:mns:cn-local:" + test.tools.number + ":queues/" + queue);
                subscription.setNotifyContentFormat(SubscriptionMeta.NotifyContentFormat.XML);
                news.subscribe(subscription);
            }
            Base64TopicMessage message = new Base64TopicMessage();
            message.setMessageBody("{\"id\":42}");
            String id = news.publishMessage(message).getMessageId();
            test.mns.getTopicRef("unread").publishMessage(message);
            test.sendToMns("mails", "{\"id\":43}");
            TestAccount tools = test.tools;

            String pending = "&allowPending=true&settle=50ms"; // the push to the missing queue awaits its retry
            assertThat(values(
                            tools.get("events?topic=news&type=published&body.id=42&exactly=1" + pending), "messageId"))
                    .containsExactly(id);
            assertThat(values(tools.get("events?topic=news&type=pushed&exactly=1&wait=60s" + pending), "subscription"))
                    .containsExactly("to-mails");
            assertThat(values(
                            tools.get("events?queue=mails&type=sent&bodyContains=id&exactly=2&wait=60s" + pending),
                            "decodedBody"))
                    .containsExactly("{\"id\":42}", "{\"id\":43}");
            assertThat(failure(tools.get("events?subscription=to-missing&type=pushed&atLeast=1"), 408, "Timeout"))
                    .contains("could not be pushed by topic news (subscription to-missing)", "does not exist");
            assertThat(failure(tools.get("events?topic=unread&type=pushed&atLeast=1"), 408, "Timeout"))
                    .contains("it matches no subscription");
            assertThat(failure(tools.get("events?topic=new"), 409, "UnknownTopic"))
                    .contains("Did you mean news?");
            failure(tools.get("events?topic=news&subscription=to-mail"), 409, "UnknownSubscription");

            tools.post("clock/advance", "{\"by\":\"10m\"}");

            Reply retries = tools.get("events?topic=news&subscription=to-missing");
            assertThat(values(retries, "type"))
                    .containsExactly(
                            "published", "pushFailed", "pushFailed", "pushFailed", "pushFailed", "pushAbandoned");
            assertThat(values(retries, "attempt")).containsExactly("", "1", "2", "3", "4", "4");
        }
    }

    @Test
    void aFailedCheckOfAQueueNamesTheTagThatItsSubscriptionWants() {
        String file = """
                mns:
                  queues: [{name: mails}]
                  topics:
                    - name: news
                      subscriptions: [{name: urgent-only, Endpoint: 'acs:mns:cn-local:1:queues/mails', FilterTag: urgent}]
                """;
        try (CreatedAccount test = CreatedAccount.with(file)) {
            Base64TopicMessage message = new Base64TopicMessage();
            message.setMessageBody("weather");
            message.setMessageTag("daily");
            test.mns.getTopicRef("news").publishMessage(message);

            assertThat(failure(test.tools.get("events?queue=mails&atLeast=1"), 408, "Timeout"))
                    .contains(
                            "was skipped by topic news (subscription urgent-only) (its filter tag \"urgent\" does not match: the message's tag is \"daily\")");
        }
    }

    @Test
    void queuesWithTheSameNameInTwoCompartmentsCanBeToldApart() {
        String file = """
                oci:
                  queues:
                    - {displayName: jobs, compartmentId: shop}
                    - {displayName: jobs, compartmentId: office}
                """;
        try (CreatedAccount test = CreatedAccount.with(file)) {
            String ocid = test.ocid("jobs");
            test.put(ocid, "job");

            for (String path : List.of("events?queue=jobs&exactly=1", "queues/jobs/idle")) {
                assertThat(failure(test.tools.get(path), 400, "InvalidRequest"))
                        .isEqualTo("There are 2 queues named jobs. Choose one: jobs@office or jobs@shop");
            }
            assertThat(values(test.tools.get("events?queue=" + ocid), "body")).containsExactly("job");
            assertThat(Stream.of("shop", "office")
                            .map(compartment -> test.tools
                                    .get("queues/jobs@" + compartment + "/idle")
                                    .status()))
                    .containsExactlyInAnyOrder(200, 408);
        }
    }

    @Test
    @Slow
    void anExactCheckOutlastsSettleWhileMessagesKeepBeingReceived() {
        String orders = account.createQueue("orders");
        account.createQueue("invoices");
        account.send(orders, "stuck");
        account.receive(orders);
        assertThat(values(
                        account.get("events?queue=invoices&exactly=0&wait=10m&settle=100ms&allowPending=true"), "type"))
                .as("a message that stays in flight costs only settle")
                .isEmpty();

        Optional<Reply> none = IntStream.range(0, 10)
                .mapToObj(attempt -> expectNoneWhileReceiving(orders, "invoices-" + attempt))
                .flatMap(Optional::stream)
                .findFirst();

        failure(none.orElseThrow(), 409, "UnexpectedEvent");
    }

    /**
     * Keeps receiving for longer than settle, and then sends to a new queue that a check expects to stay empty.
     *
     * @return the check's result, or nothing if the machine was too busy to keep receiving
     */
    private Optional<Reply> expectNoneWhileReceiving(String orders, String name) {
        String invoices = account.createQueue(name);
        long start = System.nanoTime();
        CompletableFuture<Reply> none =
                account.begin("GET", "events?queue=" + name + "&exactly=0&wait=60s&settle=2s", "");
        CompletableFuture<Reply> longerThanSettle = account.begin("GET", "events?queue=" + name + "&wait=3s", "");
        for (boolean isLast = false; !isLast; start = System.nanoTime()) {
            isLast = longerThanSettle.isDone();
            account.send(isLast ? invoices : orders, "next");
            account.receive(orders).forEach(order -> account.delete(orders, order));
            if (System.nanoTime() - start > 900_000_000) {
                return Optional.empty();
            }
        }
        return Optional.of(none.join());
    }

    @Test
    void anAbsenceCheckWaitsForADuplicateAndForBothOfItsConsumers() {
        String orders = account.createQueue("orders");
        String invoices = account.createQueue("invoices");
        account.inject("{'queue':'orders','duplicate':true,'delay':'700ms'}");
        account.send(orders, "order");
        account.delete(orders, account.receive(orders).get(0));

        CompletableFuture<List<Message>> duplicate = account.beginReceive(orders);
        RequestJournal journal = TestServer.shared().bean(RequestJournal.class);
        await().until(() -> duplicate.isDone()
                || !journal.polledQueues(Set.of(account.number)).isEmpty());
        failure(account.get("events?queue=orders&type=received&exactly=1&settle=60s"), 409, "UnexpectedEvent");
        account.delete(orders, duplicate.join().get(0));

        account.inject("{'queue':'orders','duplicate':true}");
        account.send(orders, "order");
        account.receive(orders); // its consumer is slow
        account.delete(orders, account.receive(orders).get(0));
        CompletableFuture<Reply> none = account.begin("GET", "events?queue=invoices&exactly=0&settle=60s", "");
        failure(account.get("events?queue=invoices&wait=500ms"), 408, "Timeout"); // longer than the quiet period
        account.send(invoices, "invoice");

        failure(none.join(), 409, "UnexpectedEvent");
    }

    @Test
    void parametersThatWouldBeIgnoredOrNeverMatchAreRefused() {
        account.send(account.createQueue("orders"), "{\"items\":[1]}");
        String fault = account.inject("{'action':'PurgeQueue','error':true}");

        Map.ofEntries(
                        entry("events?exactly=0&type=deleted&type=sent", "Specify type only once"),
                        entry("events?queue=orders&exactly=", "exactly must not be empty"),
                        entry("events?exactly=0&messageId=", "messageId must not be empty"),
                        entry("events?atLeast=1&bodyContains=", "bodyContains must not be empty"),
                        entry("events?exactly=0&body.$.items.0=1", "like items.0.price"),
                        entry("events?exactly=0&body.items%5B0%5D=1", "like items.0.price"),
                        entry("events?exactly=0&attribute.=1", "Unknown parameter attribute."),
                        entry(
                                "events?exactly=0&after=1798761600000",
                                "cursor from one of this server's earlier responses"),
                        entry(
                                "requests?exactly=0&after=1798761600000",
                                "cursor from one of this server's earlier responses"),
                        entry("events?wait=0." + "1".repeat(100), "longer than 64 characters"),
                        entry("faults/" + fault + "?hit=1", "Unknown parameter hit"),
                        entry("queues/orders/idle?consumergroup=billing", "Unknown parameter consumergroup"))
                .forEach((path, hint) -> assertThat(failure(account.get(path), 400, "InvalidRequest"))
                        .contains(hint));
        assertThat(failure(account.get("events?region=us-east-2&exactly=0"), 409, "UnknownQueue"))
                .contains("and region us-east-2.");
    }

    @Test
    void aStandardQueuesMessageGroupAndADifferentlyFormattedNumberAreFound() {
        String orders = account.createQueue("orders");
        account.sqs.sendMessage(
                send -> send.queueUrl(orders).messageBody("{\"amount\":10.0}").messageGroupId("tenant"));
        account.delete(orders, account.receive(orders).get(0));

        assertThat(values(account.get("events?messageGroup=tenant&body.amount=10"), "type"))
                .containsExactly("sent", "received", "deleted");
    }
}
