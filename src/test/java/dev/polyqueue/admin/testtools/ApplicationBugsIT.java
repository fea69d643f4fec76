package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static dev.polyqueue.admin.testtools.Replies.values;
import static dev.polyqueue.admin.testtools.TestAccount.encode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.api.mns.conformance.Receiver;
import dev.polyqueue.testing.Slow;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.Message;
import tools.jackson.databind.json.JsonMapper;

/** Checks do not pass on common bugs of applications, and their failures name the bug. */
class ApplicationBugsIT {

    private static final String ORDER = "{\"amount\":10}";

    private final Sns sns = Sns.newAccount();
    private final TestAccount account = TestAccount.on(sns.server, sns.account);

    /** Makes names unique: if another test used one in the default account, checks would suspect the wrong account. */
    private final String suffix = "-" + account.number;

    private final String orders = account.createQueue("orders" + suffix);
    private final String invoices = account.createQueue("invoices" + suffix);
    private final String inInvoices = "events?queue=invoices" + suffix + "&";
    private final String noInvoice = inInvoices + "exactly=0";

    @Test
    void aFieldOfAnotherTypeIsANearMiss() {
        account.send(invoices, "{\"amount\":\"10\",\"paid\":\"false\",\"order_id\":7,\"note\":\"a b\"}");

        assertThat(missed("body.amount=10")).contains("has body.amount=\"10\" (a string, not a number).");
        assertThat(missed("body.paid=false")).contains("has body.paid=\"false\" (a string, not a boolean).");
        assertThat(missed("body.order_id=%227%22")).contains("has body.order_id=7 (a number, not a string).");
        assertThat(missed("body.orderId=7")).contains("has no body.orderId (but it has body.order_id).");
        assertThat(found("body.amount=%2210%22&body.order_id=7.0&body.note=a+b"))
                .hasSize(1);
        assertThat(failure(account.get(noInvoice + "&body.amount=10&allowPending=true"), 409, "NearMiss"))
                .contains("(a string, not a number)");
        assertThat(found("body.amount=10&exactly=0&allowPending=true&allowNearMiss=true"))
                .isEmpty();
        assertThat(found("body.order_id=8&exactly=0&allowPending=true")).isEmpty();
    }

    @Test
    void allowingANearMissNeitherAllowsAMatchNorSuitsAnotherCount() {
        account.send(invoices, ORDER);

        failure(account.get(noInvoice + "&body.amount=10&allowNearMiss=true"), 409, "UnexpectedEvent");
        assertThat(account.get(inInvoices + "exactly=1&allowNearMiss=true").toString())
                .contains("status=400", "allowNearMiss has no effect");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            body.orderId=7                | no body.orderId (but it has body.order_id)
            body.orderId=8&body.total=1   | no body.orderId (but it has body.order_id)
            body.billToAddress.zip=1      | no body.billToAddress.zip (but it has body.bill_to_address)
            body.bill_to_address.Zip=1    | no body.bill_to_address.Zip (but it has body.bill_to_address.zip)
            body.amount=11                | body.amount="10" (a string, not a number)
            body.type=paid                | body.type="PAID"
            attribute.Color=Red           | no attribute.Color (but it has attribute.color)
            attribute.color=red           | attribute.color=Red
            attribute.color=1             | attribute.color=Red (of type String, not Number)
            body.order_id=8               |
            body.type=open                |
            body.time=1                   |
            body.error=lost               |
            attribute.color=Blue          |
            """)
    @Slow
    void anAbsenceCheckFailsBesideANearMissUnlessThatIsAllowed(String criteria, @Nullable String difference) {
        var color = software.amazon.awssdk.services.sqs.model.MessageAttributeValue.builder()
                .dataType("String")
                .stringValue("Red");
        String body = """
                {"order_id": 7, "amount": "10", "type": "PAID", "error": null, "bill_to_address": {"zip": 1}}""";
        for (int i = 0; i < 2; i++) {
            account.sqs.sendMessage(send ->
                    send.queueUrl(invoices).messageBody(body).messageAttributes(Map.of("color", color.build())));
        }

        String check = "exactly=0&allowPending=true&" + criteria;
        if (difference != null) {
            assertThat(failure(account.get(inInvoices + check), 409, "NearMiss"))
                    .contains("no event in invoices", difference, "set allowNearMiss");
            check += "&allowNearMiss=true";
        }

        assertThat(found(check)).isEmpty();
        assertThat(account.get("warnings").at("/warnings")).isEmpty();
    }

    @Test
    void jsonThatWasSerializedTwiceIsNotAnObject() {
        account.send(invoices, quoted(ORDER));
        account.send(invoices, "{\"order\":" + quoted(ORDER) + "}");

        for (String criterion : List.of("body.amount=10", "body.order.amount=10", "body=" + encode(ORDER))) {
            assertThat(missed(criterion)).contains("only inside a JSON string (it was serialized twice)");
        }
    }

    @Test
    void aRawCheckDoesNotLookInsideBase64() {
        account.send(invoices, Base64.getEncoder().encodeToString(ORDER.getBytes(StandardCharsets.UTF_8)));

        for (String criterion : List.of("body=" + encode(ORDER), "bodyContains=amount", "body.amount=10")) {
            assertThat(found(criterion)).hasSize(1);
            assertThat(missed(criterion + "&raw=true")).contains("only inside Base64.");
        }
        account.send(invoices, ORDER);
        assertThat(found("body.amount=10&raw=true")).containsExactly(ORDER);
    }

    @Test
    void aSubscriptionWithoutRawDeliveryIsNamed() {
        publish(topicFor("invoices", Map.of()), "color", "String", "red");

        assertThat(found("body.amount=10&wait=60s")).hasSize(1);
        assertThat(missed("body=" + encode(ORDER) + "&raw=true")).contains("that text only inside an SNS envelope");
        assertThat(missed("attribute.color=red")).contains("its subscription does not use raw message delivery");
    }

    @Test
    void textInTheEnvelopeIsNotInTheMessage() {
        publish(topicFor("invoices", Map.of()), "color", "String", "red");

        assertThat(found("bodyContains=amount&wait=60s")).hasSize(1);
        assertThat(missed("bodyContains=news")).contains("has a different body");
        assertThat(found("bodyContains=news&raw=true")).hasSize(1);
    }

    @Test
    void theSameJsonWithDifferentWhitespaceIsANearMiss() {
        account.send(invoices, "{\"amount\": 10}");

        assertThat(failure(account.get(noInvoice + "&allowPending=true&body=" + encode(ORDER)), 409, "NearMiss"))
                .contains("the same JSON, but formatted differently");
    }

    @Test
    void anAttributeOfAnotherTypeOrNameIsANearMiss() {
        String topic = topicFor("invoices", Map.of("RawMessageDelivery", "true"));
        publish(topic, "total", "String", "10");

        assertThat(found("attribute.total=%2210%22&wait=60s")).hasSize(1);
        assertThat(missed("attribute.total=10")).contains("attribute.total=10 (of type String, not Number)");
        assertThat(missed("attribute.Total=10")).contains("no attribute.Total (but it has attribute.total)");
        publish(topic, "total", "Number", "10");
        assertThat(found("attribute.total=10.0&wait=60s")).hasSize(1);
    }

    @Test
    void nothingIsProvedUntilSomebodyPolls() {
        account.send(orders, "order");

        for (String none : List.of(noInvoice, "requests?action=DeleteMessage&exactly=0")) {
            assertThat(failure(account.get(none + "&settle=50ms"), 409, "NotPolled"))
                    .contains("no client polled for messages", "\"order\" is waiting in orders", "allowPending");
            assertThat(account.get(none + "&allowPending=true").status()).isEqualTo(200);
        }
        account.receive(invoices);
        assertThat(found("exactly=0")).as("unread messages fail nothing now").isEmpty();
    }

    @Test
    void aConsumerThatStartsLateIsAwaitedEvenIfTheClockIsFrozen() {
        account.post("clock/freeze", "");
        account.send(orders, "order");

        String none = noInvoice + "&wait=60s&settle=60s&body=";
        CompletableFuture<Reply> right = account.begin("GET", none + "refund", "");
        CompletableFuture<Reply> wrong = account.begin("GET", none + "invoice", "");
        missed("wait=500ms"); // longer than the quiet period
        Message order = account.receive(orders).get(0);
        account.send(invoices, "invoice");
        account.delete(orders, order);

        assertThat(values(right.join(), "body")).isEmpty();
        failure(wrong.join(), 409, "UnexpectedEvent");
    }

    @Test
    void nothingIsProvedWhileAMessageStaysInFlight() {
        account.post("clock/freeze", "");
        account.send(orders, "order");
        Message order = account.receive(orders).get(0);

        assertThat(failure(account.get(noInvoice + "&settle=50ms"), 409, "UnfinishedWork"))
                .contains("1 message is still unfinished after 50 ms", "received 1 time and never deleted");
        assertThat(found("exactly=0&settle=50ms&allowPending=true")).isEmpty();
        account.delete(orders, order);
        assertThat(found("exactly=0&settle=50ms")).isEmpty();
    }

    @Test
    @Slow
    void nothingIsProvedWhileAMessageWaitsForAConsumerThatHasCrashed() {
        account.send(orders, "order");
        account.sqs.receiveMessage(request -> request.queueUrl(orders).visibilityTimeout(0));

        assertThat(failure(account.get(noInvoice + "&settle=1500ms"), 409, "UnfinishedWork"))
                .contains("received 1 time and never deleted");
        account.sqs.deleteQueue(request -> request.queueUrl(orders));
        assertThat(found("exactly=0&settle=50ms")).isEmpty();
    }

    @Test
    @Slow
    void aBusyAccountFailsOnlyForAMessageThatIsNeverFinished() {
        account.send(orders, "first");
        Message held = account.receive(orders).get(0);
        CompletableFuture<Reply> none = account.begin("GET", noInvoice + "&settle=3s", "");
        while (!none.isDone()) { // one message is in flight at any time
            account.send(orders, "next");
            Message next = account.receive(orders).get(0);
            account.delete(orders, held);
            held = next;
        }
        assertThat(values(none.join(), "body")).isEmpty();

        none = account.begin("GET", noInvoice + "&settle=300ms", "");
        while (!none.isDone()) {
            account.send(orders, "next");
            account.receive(orders).forEach(next -> account.delete(orders, next));
        }
        failure(none.join(), 409, "UnfinishedWork");
    }

    @Test
    void nothingIsProvedWhileAPushWaitsForItsRetry() {
        try (Receiver receiver = new Receiver().answering(204)) {
            String topic = topicFor(receiver);
            receiver.answering(500);
            account.post("clock/freeze", "");
            sns.publish(topic, "order");
            assertThat(values(account.get("events?type=pushFailed&wait=60s"), "body"))
                    .hasSize(1);

            assertThat(failure(account.get(noInvoice + "&settle=50ms"), 409, "UnfinishedWork"))
                    .contains("could not be pushed by topic news");
            sns.client.deleteTopic(request -> request.topicArn(topic));
            assertThat(found("exactly=0&settle=50ms"))
                    .as("nothing will be retried now")
                    .isEmpty();
        }
    }

    @Test
    void nothingIsProvedWhileAnEndpointHandlesAPush() {
        try (Receiver receiver = new Receiver()) {
            String topic = topicFor(receiver);
            CountDownLatch handled = new CountDownLatch(1);
            receiver.answering(post -> {
                handled.await();
                return 204;
            });
            sns.publish(topic, "order");

            assertThat(failure(account.get(noInvoice + "&settle=50ms"), 409, "UnfinishedWork"))
                    .contains("was published to topic news", "has not been pushed yet");
            handled.countDown();
            assertThat(found("exactly=0&settle=60s")).isEmpty();
            sns.client.deleteTopic(request -> request.topicArn(topic));
        }
    }

    @Test
    void theTestIsWarnedThatAFunctionWithoutAnEndpointGetsNoMessages() {
        String topic = sns.topic("news" + suffix, Map.of());
        sns.subscribe(topic, "lambda", "arn:aws:lambda:us-east-1:" + account.number + ":function:bill", Map.of());
        sns.subscribe(topic, "sms", "+15550100", Map.of());
        sns.publish(topic, "order");
        assertThat(values(account.get("events?type=skipped&atLeast=1&wait=60s"), "reason"))
                .singleElement()
                .asString()
                .startsWith("The function bill has no endpoint");
        assertThat(values(account.get("events?type=pushed&atLeast=1&wait=60s"), "endpoint"))
                .containsExactly("+15550100");

        assertThat(account.get("warnings").body().toString())
                .contains("The function bill has no endpoint", "POLYQUEUE_LAMBDA_ENDPOINT")
                .doesNotContain("sms protocol");
    }

    @Test
    void aDownstreamCheckSaysThatTheConsumerGotAnEnvelope() {
        publish(topicFor("orders", Map.of()), "color", "String", "red");
        account.delete(orders, account.beginReceive(orders).join().get(0));

        assertThat(missed("type=sent"))
                .contains(ORDER + " (inside an SNS envelope) was received 1 time and deleted from orders")
                .contains("The consumer of orders" + suffix + " received an SNS envelope", "RawMessageDelivery");
    }

    @Test
    void aDownstreamCheckSaysWhyAFilterSkippedTheMessage() {
        String topic = topicFor("orders", Map.of("FilterPolicy", "{\"total\":[{\"numeric\":[\">\",5]}]}"));

        publish(topic, "Total", "Number", "10");
        assertThat(missed("type=sent")).contains("the attribute total is missing", "the message has Total");
        publish(topic, "total", "String", "10");
        assertThat(missed("type=sent")).contains("it was sent as a String, and only a Number can match");
    }

    @Test
    void anOptionThatHasNoEffectIsRefused() {
        for (String query : List.of("raw=true", "raw=yes&body=a", "allowPending=true&atLeast=1")) {
            assertThat(failure(account.get("events?" + query), 400, "InvalidRequest"))
                    .containsAnyOf("has no effect", "true or false");
        }
    }

    private List<String> found(String query) {
        return values(account.get(inInvoices + query), "body");
    }

    private String missed(String query) {
        return failure(account.get(inInvoices + "atLeast=1&" + query), 408, "Timeout");
    }

    private String topicFor(String queue, Map<String, String> attributes) {
        String topic = sns.topic("news" + suffix, Map.of());
        sns.subscribe(topic, "sqs", "arn:aws:sqs:us-east-1:" + account.number + ":" + queue + suffix, attributes);
        return topic;
    }

    private String topicFor(Receiver receiver) {
        String topic = sns.topic("news" + suffix, Map.of());
        sns.subscribe(topic, "http", receiver.url(), Map.of());
        await().until(() -> !receiver.bodies().isEmpty());
        String token = JsonMapper.shared()
                .readTree(receiver.bodies().get(0))
                .path("Token")
                .stringValue();
        sns.client.confirmSubscription(request -> request.topicArn(topic).token(token));
        return topic;
    }

    private void publish(String topic, String name, String type, String value) {
        var attribute = MessageAttributeValue.builder()
                .dataType(type)
                .stringValue(value)
                .build();
        sns.client.publish(
                request -> request.topicArn(topic).message(ORDER).messageAttributes(Map.of(name, attribute)));
    }

    private static String quoted(String text) {
        return JsonMapper.shared().writeValueAsString(text);
    }
}
