package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.AwaitedFaultsIT.failure;
import static dev.polyqueue.admin.testtools.BatchFaultsIT.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.client.MNSClient;
import com.aliyun.mns.common.auth.SignVersion;
import com.aliyun.mns.model.RawTopicMessage;
import com.oracle.bmc.queue.QueueClient;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.admin.testtools.fault.FaultRegistry;
import dev.polyqueue.admin.testtools.fault.FaultRequest;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.api.oci.conformance.Oci;
import dev.polyqueue.api.oci.conformance.TestQueue;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.LogCapture;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SqsException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class RequestsIT {

    @RegisterExtension
    final LogCapture refusals = new LogCapture(Class.forName("dev.polyqueue.platform.dispatch.RefusalLog"));

    private final TestAccount account = TestAccount.shared();

    RequestsIT() throws ClassNotFoundException {}

    @Test
    void theRequestsOfAllApisAreListedWithoutSecrets() throws Exception {
        try (CreatedAccount clients = CreatedAccount.with("""
                sqs: {queues: [{name: orders}]}
                oci: {queues: [{displayName: billing, compartmentId: tests}]}
                mns: {queues: [{name: mails}]}
                """)) {
            TestAccount own = clients.tools;
            String orders = clients.url("orders");
            own.send(orders, "confidential");
            Message message = own.receive(orders).get(0);
            assertThatThrownBy(() -> own.delete(own.createQueue("other"), message))
                    .hasMessageContaining(message.receiptHandle());
            TestQueue billing = new TestQueue(clients.oci, clients.ocid("billing"));
            billing.put("confidential");
            String receipt = billing.one().getReceipt();
            billing.delete(List.of(receipt, "invalid"));
            Oci.assertError(400, () -> billing.get(request -> request.limit(99)));
            billing.deadLetters().get();
            clients.receiveFromMns("mails");
            clients.receiveFromMns("mails");
            RawTopicMessage news = new RawTopicMessage();
            news.setMessageBody("confidential");
            assertThatThrownBy(() -> clients.mns.getTopicRef("news").publishMessage(news))
                    .isNotNull();

            List<JsonNode> requests = own.requests("");

            assertThat(requests)
                    .extracting(request -> text(
                            request,
                            "api",
                            "action",
                            "queue",
                            "topic",
                            "status",
                            "outcome",
                            "error",
                            "entries",
                            "failedEntries",
                            "count"))
                    .containsExactly(
                            "SQS SendMessage orders 200 succeeded 1",
                            "SQS ReceiveMessage orders 200 succeeded 1 1",
                            "SQS CreateQueue other 200 succeeded 1",
                            "SQS DeleteMessage other 404 failed ReceiptHandleIsInvalid 1",
                            "OCI PutMessages billing 200 succeeded 1",
                            "OCI GetMessages billing 200 succeeded 1 1",
                            "OCI DeleteMessages billing 200 failed NotAuthorizedOrNotFound 2 1 1",
                            "OCI GetMessages billing 400 failed InvalidParameter 1",
                            "OCI GetMessages billing-dlq 200 succeeded 0 1",
                            "MNS ReceiveMessage mails 404 succeeded 0 2",
                            "MNS PublishMessage news 404 failed TopicNotExist 1");
            assertThat(requests.toString()).doesNotContain("confidential", message.receiptHandle(), receipt);
            assertThat(requests)
                    .extracting(request -> text(request, "api", "region"))
                    .containsOnly("SQS us-east-1", "OCI", "MNS cn-local");
            JsonNode send = requests.get(0);
            assertThat(text(send, "account", "caller")).startsWith(own.number + " 127.0.0.1:");
            assertThat(send.path("number").longValue())
                    .isGreaterThan(own.get("events?queue=orders")
                            .at("/events/0/number")
                            .longValue())
                    .isLessThan(own.get("events?queue=orders")
                            .at("/events/1/number")
                            .longValue());
            assertThat(own.requests("topic=news&error=TopicNotExist")).hasSize(1);
            assertThat(account.requests("")).isEmpty();
        }
    }

    @Test
    @Slow
    void refusalsBeforeRoutingAndAuthenticationAreListedAndOnlyRealOnesAreLogged() {
        try (TestServer server = TestServer.start(
                        "polyqueue.aws.keys[0].id=AKID",
                        "polyqueue.aws.keys[0].secret=SECRET",
                        "polyqueue.mns.keys[0].id=AKID",
                        "polyqueue.mns.keys[0].secret=SECRET",
                        "polyqueue.oci.keys[0].id=another/key/00:00",
                        "polyqueue.oci.keys[0].key=" + Clients.PUBLIC_KEY);
                QueueClient oci = Clients.data(server.url())) {
            MNSClient known = Mns.client(server.url(), SignVersion.V2, "AKID", "SECRET");
            MNSClient forging = Mns.client(server.url(), SignVersion.V2, "AKID", "guessed");
            FaultRequest denial = JsonMapper.shared()
                    .convertValue(Map.of("action", "SendMessage", "error", "AccessDenied"), FaultRequest.class);
            server.bean(FaultRegistry.class)
                    .add(denial.toFault(Set.of(Mns.ACCOUNT), server.bean(ApiRegistry.class), 0));
            known.getQueueRef("mails").create();
            for (MNSClient client : List.of(known, forging)) {
                assertThatThrownBy(
                                () -> client.getQueueRef("mails").putMessage(new com.aliyun.mns.model.Message("one")))
                        .isNotNull();
                client.close();
            }
            assertThatThrownBy(() -> TestAccount.on(server, "AKID").send(server.url() + "/orders", "one"))
                    .hasMessageContaining("Canonical String");
            Oci.assertError(401, () -> new TestQueue(oci, "ocid1.queue.oc1..a").get());
            for (String target : List.of("/?Action=Sell", "/?Action=SendMessage&QueueUrl=%25zz&MessageBody=%ff")) {
                Http.get(server.url() + target);
            }

            List<JsonNode> requests = server.bean(RequestJournal.class).after(0, null).stream()
                    .filter(request -> request.error() != null)
                    .map(JsonMapper.shared()::<JsonNode>valueToTree)
                    .toList();

            assertThat(requests)
                    .extracting(request -> text(request, "api", "action", "queue", "error"))
                    .containsExactly(
                            "MNS SendMessage mails AccessDenied",
                            "MNS SendMessage mails SignatureDoesNotMatch",
                            "SQS SendMessage orders SignatureDoesNotMatch",
                            "OCI GetMessages ocid1.queue.oc1..a NotAuthenticated",
                            "SQS unknown MissingAuthenticationToken",
                            "SQS unknown MalformedInput");
            assertThat(requests.toString()).doesNotContain("Canonical", "AWS4", "SECRET");
            assertThat(refusals.lines()).noneMatch(line -> line.contains("requested by a test"));
        }
    }

    @Test
    void requestsAreAwaitedAndCounted() {
        String orders = account.createQueue("orders");
        CompletableFuture<Reply> awaited = account.begin("GET", "requests?action=SendMessage&atLeast=2&wait=30s", "");

        account.send(orders, "one");
        account.send(orders, "two");

        assertThat(awaited.join().at("/requests")).hasSize(2);
        assertThat(account.requests("action=SendMessage&queue=orders&exactly=2"))
                .hasSize(2);
        assertThat(account.requests("action=DeleteMessage&exactly=0&allowPending=true"))
                .isEmpty();
        assertThat(account.requests("after=" + awaited.join().at("/cursor").stringValue()))
                .isEmpty();
        assertThat(failure(account.get("requests?action=SendMessage&exactly=1"), 409))
                .startsWith(
                        "Expected exactly 1 SendMessage request, but found 2:\n- SendMessage on orders: succeeded, 2 times\n");
    }

    @Test
    void aFailedCheckSaysWhatCameInsteadAndQuotesRefusalsFirst() {
        String orders = account.createQueue("orders");
        account.send(orders, "one");
        var entry = DeleteMessageBatchRequestEntry.builder()
                .id("a")
                .receiptHandle(account.receive(orders).get(0).receiptHandle())
                .build();
        assertThatThrownBy(() -> account.sqs.deleteMessageBatch(
                        delete -> delete.queueUrl(orders).entries(entry, entry)))
                .isInstanceOf(SqsException.class);
        account.receive(orders);
        account.receive(orders);

        String refusal = "- DeleteMessageBatch on orders in us-east-1: failed with"
                + " AWS.SimpleQueueService.BatchEntryIdsNotDistinct (Id a repeated.)";
        assertThat(failure(account.get("requests?action=DeleteMessage&queue=orders&outcome=succeeded&wait=0.1"), 408)
                        .lines())
                .containsExactly(
                        "Expected at least 1 DeleteMessage request on orders that succeeded within 100 ms, but found none."
                                + " Found instead:",
                        refusal,
                        "Latest requests (problems first):",
                        refusal,
                        "- CreateQueue on orders: succeeded",
                        "- SendMessage on orders: succeeded",
                        "- ReceiveMessage on orders: returned 1 message",
                        "- ReceiveMessage on orders: returned no messages, 2 times",
                        "See " + TestServer.shared().url() + "/console/#/tail?account=" + account.number + "&after=0");
        assertThat(account.requests("error=BatchEntryIdsNotDistinct")).hasSize(1);
    }

    @Test
    void aFailedCheckNamesTheRegionOfEachFailedRequest() {
        String orders = account.createQueue("orders");
        account.createQueueIn("eu-west-1", "mails");
        try (SqsClient ireland = account.sqsIn("eu-west-1")) {
            assertThatThrownBy(() -> ireland.getQueueUrl(request -> request.queueName("orders")))
                    .isInstanceOf(SqsException.class);
            assertThatThrownBy(() -> ireland.sendMessage(
                            request -> request.queueUrl(orders).messageBody("one")))
                    .isInstanceOf(SqsException.class);
        }
        assertThatThrownBy(() -> account.sqs.getQueueUrl(request -> request.queueName("mails")))
                .isInstanceOf(SqsException.class);

        assertThat(failure(account.get("requests?action=DeleteMessage&wait=0.1"), 408))
                .containsSubsequence(
                        "Latest requests (problems first):",
                        "\n- GetQueueUrl on orders in eu-west-1: failed with ",
                        "\n- SendMessage on orders in eu-west-1: failed with ",
                        "\n- GetQueueUrl on mails in us-east-1: failed with ",
                        "\n- CreateQueue on orders: succeeded");
    }

    @Test
    void emptyReceivesShareAnEntryAndStillCount() {
        String orders = account.createQueue("orders");
        account.receive(orders);
        account.receive(orders);
        String cursor = account.get("requests").at("/cursor").stringValue();
        account.receive(orders);
        account.receive(orders);
        account.receive(orders);

        assertThat(account.requests("action=ReceiveMessage&exactly=5")).hasSize(1);
        assertThat(account.requests("exactly=3&after=" + cursor)).hasSize(1);
    }

    @Test
    void requestsHaveTheirRegionAndEmptyReceivesShareAnEntryOnlyWithinIt() {
        String orders = account.createQueue("orders");
        account.createQueueIn("eu-west-1", "orders");
        try (SqsClient ireland = account.sqsIn("eu-west-1")) {
            for (int i = 0; i < 2; i++) {
                account.receive(orders);
                ireland.receiveMessage(request -> request.queueUrl(orders));
            }
            assertThatThrownBy(() -> ireland.getQueueUrl(request -> request.queueName("missing")))
                    .isInstanceOf(SqsException.class);
        }
        account.receive(orders.replace("/" + account.number, "/queue/eu-west-1/" + account.number));

        assertThat(account.requests(""))
                .extracting(request -> text(request, "action", "region", "count"))
                .containsExactly(
                        "CreateQueue us-east-1 1",
                        "CreateQueue eu-west-1 1",
                        "ReceiveMessage us-east-1 2",
                        "GetQueueUrl eu-west-1 1",
                        "ReceiveMessage eu-west-1 3");
    }

    @Test
    void aResetHidesRequestsButKeepsThemAndAWaitingPollUsesTheAccount() {
        String orders = account.createQueue("orders");
        RequestJournal journal = TestServer.shared().bean(RequestJournal.class);
        Set<String> accounts = Set.of(account.number);
        assertThat(journal.hasReceived(accounts)).isFalse();
        CompletableFuture<List<Message>> poll = account.beginReceive(orders);
        await().until(() -> journal.hasReceived(accounts));

        account.post("reset", "");

        assertThat(account.requests("")).isEmpty();
        assertThat(account.requests("after=0")).hasSize(1);
        assertThat(journal.otherAccounts(Set.of(), "orders"::equals, topic -> false, Long.MAX_VALUE))
                .contains(account.number);
        assertThat(failure(account.get("requests?atLeast=1"), 408))
                .contains("- A client is waiting for messages from orders\n");
        account.send(orders, "one");
        assertThat(poll.join()).hasSize(1);
    }

    @Test
    void aRequestBelongsToTheAccountOfItsQueueToo() {
        TestAccount stranger = TestAccount.shared();

        stranger.send(account.createQueue("orders"), "one");

        assertThat(account.requests("action=SendMessage"))
                .isEqualTo(stranger.requests(""))
                .hasSize(1);
    }

    @Test
    void aCheckThatCannotFailIsAnError() {
        assertThat(failure(account.get("requests?exactly=0&settle=0"), 409)).contains("No client has ever used");
        String orders = account.createQueue("orders");
        assertThat(failure(account.get("requests?queue=order&exactly=0"), 409)).contains("Did you mean orders?");
        Map.of(
                        "action=SendMesage", "Did you mean SendMessage?",
                        "action=PutMessages&error=OverLimit", "PutMessages has no error named OverLimit",
                        "outcome=refused", "succeeded, failed or dropped",
                        "outcome=dropped&error=OverLimit", "only to a request that failed",
                        "fault=yes", "true or false",
                        "queu=orders", "Unknown parameter queu")
                .forEach((query, hint) -> assertThat(failure(account.get("requests?exactly=0&" + query), 400))
                        .contains(hint));
        assertThat(failure(account.get("requests?action=PutMessages&queue=orders&exactly=0"), 409))
                .startsWith("There can be no PutMessages request on orders, because SQS has no such action.");
        assertThat(failure(account.get("requests?exactly=0&fault=0"), 404)).contains("no fault 0");

        assertThatThrownBy(() -> account.send(orders + "-gone", "one")).isInstanceOf(SqsException.class);
        assertThat(account.requests("queue=orders-gone&error=QueueDoesNotExist&exactly=1"))
                .hasSize(1);
    }
}
