package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.common.ServiceException;
import com.oracle.bmc.queue.model.GetMessage;
import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.conformance.Oci;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.TestServer;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.SqsException;

class FaultsIT {

    private static final Map<QueueAttributeName, String> FIFO =
            Map.of(QueueAttributeName.FIFO_QUEUE, "true", QueueAttributeName.CONTENT_BASED_DEDUPLICATION, "true");

    private final TestAccount account = TestAccount.shared();

    // Errors, delays and lost responses

    @Test
    void anActionFailsWithAnErrorOfItsApiAndDoesNothing() {
        String queue = account.createQueue("orders");
        fault("{'action':'SendMessage','error':'OverLimit'}");

        SqsException failure = catchThrowableOfType(SqsException.class, () -> account.send(queue, "one"));

        assertThat(failure.awsErrorDetails().errorCode()).isEqualTo("OverLimit");
        assertThat(failure.statusCode()).isEqualTo(403);
        account.send(queue, "two");
        assertThat(bodies("sent")).containsExactly("two");
    }

    @Test
    void aFaultForEveryActionSparesTheDeveloperEndpoint() {
        URI queue = URI.create(account.createQueue("orders"));
        String id = queue.getPath().split("/")[1];
        fault("{'error':'OverLimit'}");

        URI peek = queue.resolve("/_aws/sqs/messages?AWSAccessKeyId=" + id + "&QueueUrl=orders");
        Http.get(peek.toString());

        assertThat(hits()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RequestThrottled", "InternalError", "InternalFailure"})
    void clientsRetryThrottlingAndServerErrors(String error) {
        String queue = account.createQueue("orders");
        String id = fault("{'action':'SendMessage','queue':'orders','error':'" + error + "','times':2}")
                .at("/id")
                .stringValue();

        account.send(queue, "one");

        Reply faults = account.get("faults");
        assertThat(faults.at("/faults/0/id").stringValue()).isEqualTo(id);
        assertThat(faults.at("/faults/0/hits").intValue()).isEqualTo(2);
        assertThat(faults.at("/faults/0/remaining").intValue()).isZero();
        assertThat(bodies("sent")).containsExactly("one");
    }

    @Test
    void aFaultAppliesOnlyToItsActionQueueAndAccount() {
        String queue = account.createQueue("orders");
        String other = account.createQueue("invoices");
        TestAccount neighbour = TestAccount.shared();
        String theirs = neighbour.createQueue("orders");
        fault("{'action':'SendMessage','queue':'orders','error':'OverLimit','times':100}");

        account.send(other, "one");
        neighbour.send(theirs, "two");
        account.receive(queue);

        assertThat(hits()).isZero();
        assertThat(neighbour.get("faults").at("/faults")).isEmpty();
    }

    @Test
    void parallelRequestsAreHitTheRequestedNumberOfTimes() {
        String queue = account.createQueue("orders");
        fault("{'action':'SendMessage','error':'OverLimit','times':2}");
        ExecutorService threads = Executors.newFixedThreadPool(50);
        try (SqsClient client = client(AwsRetryStrategy.doNotRetry())) {
            List<CompletableFuture<Boolean>> sends = IntStream.range(0, 50)
                    .mapToObj(i -> CompletableFuture.supplyAsync(() -> isSent(client, queue, "message " + i), threads))
                    .toList();

            assertThat(sends.stream().filter(sent -> !sent.join())).hasSize(2);
        } finally {
            threads.shutdown();
        }
        assertThat(bodies("sent")).hasSize(48);
    }

    private static boolean isSent(SqsClient client, String queue, String body) {
        try {
            client.sendMessage(send -> send.queueUrl(queue).messageBody(body));
            return true;
        } catch (SqsException refused) {
            return false;
        }
    }

    @Test
    void aDelayedActionRunsLater() {
        String queue = account.createQueue("orders");
        fault("{'action':'SendMessage','delay':'300ms'}");
        long start = System.nanoTime();

        account.send(queue, "one");

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(300));
        assertThat(bodies("sent")).containsExactly("one");
    }

    @Test
    void aResponseThatIsLostAfterTheCommitDuplicatesTheMessageOnlyInAStandardQueue() {
        String standard = account.createQueue("orders");
        String fifo = account.createQueue("orders.fifo", FIFO);
        fault("{'action':'SendMessage','queue':'orders','drop':'after-commit'}");
        fault("{'action':'SendMessage','queue':'orders.fifo','drop':'after-commit'}");

        try (SqsClient client = client(AwsRetryStrategy.standardRetryStrategy())) {
            client.sendMessage(send -> send.queueUrl(standard).messageBody("one"));
            client.sendMessage(send -> send.queueUrl(fifo).messageBody("one").messageGroupId("group"));
        }

        assertThat(texts(account.get("events?queue=orders"), "type")).containsExactly("sent", "sent");
        assertThat(texts(account.get("events?queue=orders.fifo"), "type")).containsExactly("sent", "deduplicated");
        assertThat(account.receive(standard)).hasSizeBetween(1, 2);
        assertThat(account.receive(fifo)).hasSize(1);
    }

    @Test
    void aRequestThatIsLostBeforeItRunsDoesNothing() {
        String queue = account.createQueue("orders");
        fault("{'action':'SendMessage','drop':'before'}");

        try (SqsClient client = client(AwsRetryStrategy.standardRetryStrategy())) {
            client.sendMessage(send -> send.queueUrl(queue).messageBody("one"));
        }

        assertThat(hits()).isEqualTo(1);
        assertThat(bodies("sent")).containsExactly("one");
    }

    @Test
    void aMessageWhoseReceiverGotNoResponseStaysInFlight() {
        String queue = account.createQueue("orders");
        account.send(queue, "one");
        fault("{'action':'ReceiveMessage','drop':'after-commit'}");

        assertThat(account.receive(queue)).isEmpty(); // the client has repeated the request

        assertThat(account.get("queues/orders/idle").at("/messages/inFlight").intValue())
                .isEqualTo(1);
        assertThat(texts(account.get("events"), "type")).containsExactly("sent", "received");
    }

    @Test
    void ociQueuesAreNamedByTheirDisplayName() {
        String name = Oci.newName();
        var queue = Oci.shared().queue(details -> details.displayName(name));
        fault(
                "?account=" + Tenancies.DEFAULT_ACCOUNT,
                "{'action':'PutMessages','queue':'" + name + "','error':'TooManyRequests'}");

        Oci.assertError(429, "TooManyRequests", () -> queue.put("one"));

        queue.put("two");
        assertThat(queue.contents()).containsExactly("two");
    }

    @Test
    void mnsHasBatchActions() {
        var queue = Mns.shared().queue();
        fault(
                "?account=" + Mns.ACCOUNT,
                "{'action':'BatchSendMessage','queue':'" + queue.name() + "'," + "'error':'QpsLimitExceeded'}");

        queue.put("one");
        ServiceException failure = catchThrowableOfType(
                ServiceException.class,
                () -> queue.sdk()
                        .batchPutMessage(List.of(dev.polyqueue.api.mns.conformance.TestQueue.raw("two", more -> {}))));

        assertThat(failure.getErrorCode()).isEqualTo("QpsLimitExceeded");
        assertThat(queue.one().getMessageBodyAsRawString()).isEqualTo("one");
    }

    // Duplicates

    @Test
    void aMessageIsReceivedAgainAlthoughItWasDeleted() {
        String queue = account.createQueue("orders");
        fault("{'action':'ReceiveMessage','duplicate':true}");
        account.send(queue, "one");
        account.send(queue, "two");

        List<Message> received = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Message message = receiveOne(queue);
            assertThat(account.get("queues/orders/idle").status()).isEqualTo(408);
            account.delete(queue, message);
            received.add(message);
        }

        assertThat(received).extracting(Message::body).containsExactly("one", "one", "two");
        assertThat(received.get(1).messageId()).isEqualTo(received.get(0).messageId());
        assertThat(received.get(1).receiptHandle()).isNotEqualTo(received.get(0).receiptHandle());
        assertThat(account.get("queues/orders/idle").status()).isEqualTo(200);
        assertThat(account.receive(queue)).isEmpty();
        assertThat(texts(account.get("events?body=one"), "type"))
                .containsExactly("sent", "received", "deleted", "received", "deleted");
    }

    @Test
    void aWaitingReceiverGetsTheDuplicate() {
        String queue = account.createQueue("orders");
        fault("{'duplicate':true}");
        List<CompletableFuture<Message>> receivers = IntStream.range(0, 2)
                .mapToObj(i -> Background.call(() -> receiveOne(queue)))
                .toList();

        String id = account.send(queue, "one");

        assertThat(receivers)
                .extracting(receiver -> receiver.join().messageId())
                .containsExactly(id, id);
    }

    @Test
    void aResetWaitsForBothConsumersOfADuplicateAndThenForgetsThem() {
        String queue = account.createQueue("orders");
        fault("{'duplicate':true,'times':3}");
        account.send(queue, "deleted by both");
        Message original = receiveOne(queue);
        account.delete(queue, receiveOne(queue));
        account.delete(queue, original);
        account.send(queue, "deleted by the second");
        receiveOne(queue);
        account.delete(queue, receiveOne(queue));
        account.send(queue, "deleted by neither");
        receiveOne(queue);
        receiveOne(queue);

        assertThat(account.post("reset?wait=0s", "").at("/inFlight").intValue()).isEqualTo(3);
        assertThat(account.post("reset?wait=0s", "").at("/inFlight").intValue()).isZero();
        assertThat(account.get("queues/orders/idle").status()).isEqualTo(200);
    }

    @Test
    void aReleasedDuplicateIsRedelivered() {
        String queue = account.createQueue("orders");
        fault("{'duplicate':true}");
        String id = account.send(queue, "one");
        account.delete(queue, receiveOne(queue));

        Message duplicate = receiveOne(queue);
        changeVisibility(queue, duplicate, 60);
        assertThat(account.receive(queue)).isEmpty();
        assertThat(whyNotIdle())
                .contains("was deleted, and then a fault delivered it again; that duplicate is in flight in orders")
                .doesNotContain("never deleted");
        changeVisibility(queue, duplicate, 0);
        assertThat(whyNotIdle()).contains("that duplicate was released in orders");
        Message again = receiveOne(queue);
        account.delete(queue, again);

        assertThat(again.messageId()).isEqualTo(id);
        assertThat(account.get("queues/orders/idle").status()).isEqualTo(200);
    }

    @Test
    void aDuplicatedMessageThatNobodyHasDeletedIsCalledSo() {
        String queue = account.createQueue("orders");
        fault("{'duplicate':true}");
        account.send(queue, "one");
        receiveOne(queue);
        receiveOne(queue);

        assertThat(whyNotIdle()).contains("was received 2 times and never deleted");
    }

    private String whyNotIdle() {
        return account.get("queues/orders/idle?wait=0s").at("/detail").stringValue();
    }

    private void changeVisibility(String queue, Message message, int seconds) {
        account.sqs.changeMessageVisibility(change ->
                change.queueUrl(queue).receiptHandle(message.receiptHandle()).visibilityTimeout(seconds));
    }

    @Test
    void allMessagesOfAReceiveAreReceivedAgain() {
        String queue = account.createQueue("orders");
        fault("{'duplicate':true,'delay':'50ms'}");
        sendTogether(queue, "one", "two", "three");
        List<Message> first = account.receive(queue);
        first.forEach(message -> account.delete(queue, message));

        assertThat(account.get("queues/orders/idle").status()).isEqualTo(408);
        await().until(() ->
                account.get("queues/orders/idle").at("/messages/visible").intValue() == first.size());
        assertThat(account.receive(queue))
                .extracting(Message::messageId)
                .containsExactlyElementsOf(
                        first.stream().map(Message::messageId).toList());
    }

    @Test
    void ociAndMnsDuplicatesCanBeDeletedToo() {
        var oci = Oci.shared().queue(details -> details.displayName("duplicated " + account.number));
        fault(
                "?account=" + Tenancies.DEFAULT_ACCOUNT,
                "{'queue':'duplicated " + account.number + "','duplicate':true}");
        oci.put("one");
        GetMessage got = oci.one();
        oci.delete(got.getReceipt());
        GetMessage gotAgain = oci.one();
        oci.delete(gotAgain.getReceipt());

        var mns = Mns.shared().queue();
        fault("?account=" + Mns.ACCOUNT, "{'queue':'" + mns.name() + "','duplicate':true}");
        mns.put("one");
        var popped = mns.one();
        mns.delete(popped.getReceiptHandle());
        var poppedAgain = mns.one();
        mns.delete(poppedAgain.getReceiptHandle());

        assertThat(gotAgain.getId()).isEqualTo(got.getId());
        assertThat(oci.get()).isEmpty();
        assertThat(poppedAgain.getMessageId()).isEqualTo(popped.getMessageId());
        assertThat(mns.pop()).isNull();
    }

    @Test
    void duplicatesAreForgottenWithTheirFault() {
        String queue = account.createQueue("orders");
        fault("{'duplicate':true}");
        account.send(queue, "one");
        account.delete(queue, receiveOne(queue));

        assertThat(account.request("DELETE", "faults", "").status()).isEqualTo(204);

        assertThat(account.get("queues/orders/idle").status()).isEqualTo(200);
        assertThat(account.receive(queue)).isEmpty();
    }

    // Order

    @ParameterizedTest
    @CsvSource({"1,2 1 3 4 5", "2,2 1 4 3 5", "9,2 1 4 3 5"})
    void aMessageIsReceivedAfterTheNextOne(int times, String order) {
        String queue = account.createQueue("orders");
        fault("{'action':'ReceiveMessage','reorder':true,'times':" + times + "}");
        sendTogether(queue, "1", "2", "3", "4", "5");

        List<String> received = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            Message message = receiveOne(queue);
            received.add(message.body());
            account.delete(queue, message);
        }

        assertThat(String.join(" ", received)).isEqualTo(order);
        assertThat(account.receive(queue)).isEmpty();
        assertThat(account.get("queues/orders/idle").status()).isEqualTo(200);
    }

    @Test
    void aWaitingReceiverAlsoGetsReorderedMessages() {
        String queue = account.createQueue("orders");
        fault("{'reorder':true}");
        CompletableFuture<List<String>> receiver = Background.call(
                () -> List.of(receiveOne(queue).body(), receiveOne(queue).body()));

        sendTogether(queue, "1", "2");

        assertThat(receiver.join()).containsExactly("2", "1");
    }

    @Test
    void theOnlyMessageIsReceivedAnyway() {
        String queue = account.createQueue("orders");
        fault("{'reorder':true}");
        account.send(queue, "one");

        assertThat(account.receive(queue)).extracting(Message::body).containsExactly("one");
        assertThat(hits()).isZero();
    }

    @Test
    void aMessageCanArriveMuchLater() {
        String queue = account.createQueue("orders");
        fault("{'reorder':true,'delay':'200ms'}");
        sendTogether(queue, "1", "2", "3");

        assertThat(account.receive(queue)).extracting(Message::body).containsExactly("2", "3");
        assertThat(receiveOne(queue).body()).isEqualTo("1");
    }

    @Test
    void fifoQueuesKeepTheirOrderAndHaveNoDuplicates() {
        String queue = account.createQueue("orders.fifo", FIFO);
        fault("{'reorder':true,'times':9}");
        fault("{'duplicate':true,'times':9}");
        for (String body : List.of("1", "2", "3")) {
            account.sqs.sendMessage(
                    send -> send.queueUrl(queue).messageBody(body).messageGroupId("group"));
        }

        for (String body : List.of("1", "2", "3")) {
            Message message = receiveOne(queue);
            assertThat(message.body()).isEqualTo(body);
            account.delete(queue, message);
        }
        assertThat(account.receive(queue)).isEmpty();
        assertThat(refusal("{'queue':'orders.fifo','reorder':true}")).contains("FIFO");
    }

    // The life of faults

    @Test
    void faultsEndAutomaticallyOrWhenRemoved() {
        String queue = account.createQueue("orders");
        fault("{'error':'OverLimit','times':100,'expiresIn':'1ms'}");
        await().until(() -> account.get("faults").at("/faults").isEmpty());
        String id = fault("{'error':'OverLimit','times':100}").at("/id").stringValue();

        assertThat(account.request("DELETE", "faults/" + id, "").status()).isEqualTo(204);
        assertThat(account.request("DELETE", "faults/" + id, "").status()).isEqualTo(204);

        account.send(queue, "one");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}|error, drop",
                "{'error':'OverLimit','drop':'before'}|one of error",
                "{'action':'SendMesage','error':'OverLimit'}|SendMessage?",
                "{'action':'Sell','error':'OverLimit'}|PutMessages",
                "{'action':'SendMessage','error':'Overlimits'}|OverLimit?",
                "{'action':'PutMessages','error':'OverLimit'}|TooManyRequests",
                "{'action':'SendMessage','duplicate':true}|GetMessages",
                "{'error':5}|true or an error code",
                "{'error':false}|one of error",
                "{'drop':'before','entries':1}|entries requires an error",
                "{'error':true,'entries':0}|at least 1",
                "{'action':'PutMessages','error':true,'entries':1}|per-entry failures",
                "{'drop':'after'}|after-commit",
                "{'delay':'soon'}|soon",
                "{'delay':'1h'}|10m",
                "{'delay':'1s','times':0}|at least 1",
                "{'delay':'1s','times':'many'}|many",
                "{'delay':'1s','times':1,'probability':0.5,'seed':1}|not both",
                "{'delay':'1s','probability':0.5}|seed",
                "{'delay':'1s','probability':1.5,'seed':1}|at most 1",
                "{'delay':'1s','expiresIn':'2h'}|60m",
                "{'delay':'1s','tims':2}|tims",
                "[]|body"
            })
    void mistakesAreExplained(String json, String hint) {
        assertThat(refusal(json)).contains(hint);
        assertThat(account.get("faults").at("/faults")).isEmpty();
    }

    @Test
    void aBodyThatIsNotJsonIsRefused() {
        HttpRequest form = Http.request(TestServer.shared().url() + "/_polyqueue/faults")
                .header("Content-Type", "application/x-www-form-urlencoded") // as curl does by default
                .POST(BodyPublishers.ofString("{}"))
                .build();

        HttpResponse<String> response = Http.send(form);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("Content-Type: application/json");
    }

    /** @param json with single quotes */
    private Reply fault(String json) {
        return fault("", json);
    }

    /** @param query names another account than that of this test */
    private Reply fault(String query, String json) {
        Reply reply = account.post("faults" + query, json.replace('\'', '"'));
        assertThat(reply.status()).as("%s", reply).isEqualTo(201);
        return reply;
    }

    private String refusal(String json) {
        Reply reply = account.post("faults", json.replace('\'', '"'));
        assertThat(reply.status()).as("%s", reply).isEqualTo(400);
        return reply.at("/detail").stringValue();
    }

    /** How many requests the only fault has hit. */
    private int hits() {
        return account.get("faults").at("/faults/0/hits").intValue();
    }

    private List<String> bodies(String type) {
        return texts(account.get("events?type=" + type), "body");
    }

    private static List<String> texts(Reply events, String field) {
        List<String> texts = new ArrayList<>();
        events.at("/events").forEach(event -> texts.add(event.path(field).stringValue("")));
        return texts;
    }

    /** Waits for a message. */
    private Message receiveOne(String queue) {
        List<Message> messages = List.of();
        while (messages.isEmpty()) {
            messages = account.sqs
                    .receiveMessage(receive -> receive.queueUrl(queue).waitTimeSeconds(20))
                    .messages();
        }
        return messages.get(0);
    }

    private void sendTogether(String queue, String... bodies) {
        List<SendMessageBatchRequestEntry> entries = IntStream.range(0, bodies.length)
                .mapToObj(i -> SendMessageBatchRequestEntry.builder()
                        .id("entry" + i)
                        .messageBody(bodies[i])
                        .build())
                .toList();
        account.sqs.sendMessageBatch(send -> send.queueUrl(queue).entries(entries));
    }

    /** A client that repeats a request only if its retry strategy says so. */
    private SqsClient client(RetryStrategy retries) {
        return SqsClient.builder()
                .endpointOverride(URI.create(TestServer.shared().url()))
                .region(Region.US_EAST_1)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(account.number, "secret")))
                .httpClientBuilder(Apache5HttpClient.builder()
                        .maxConnections(50)
                        .connectionAcquisitionTimeout(Patience.TIMEOUT)
                        .connectionTimeout(Patience.TIMEOUT)
                        .socketTimeout(Patience.TIMEOUT))
                .overrideConfiguration(options -> options.retryStrategy(retries))
                .build();
    }
}
