package dev.polyqueue.admin.testtools;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.sns.SnsClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks name a template's function that could have sent what they look for, but has not run. */
class InactiveFunctionsIT {

    private static final String TEMPLATE = """
            Transform: AWS::Serverless-2016-10-31
            Resources:
              Orders: {Type: AWS::SQS::Queue}
              Invoices: {Type: AWS::SQS::Queue}
              InvoicesArchive: {Type: AWS::SQS::Queue}
              Refunds: {Type: AWS::SNS::Topic}
              Billed:
                Type: AWS::SNS::Topic
                Properties: {Subscription: [{Protocol: sqs, Endpoint: !GetAtt Invoices.Arn}]}
              Billing:
                Type: AWS::Serverless::Function
                Properties:
                  FunctionName: billing-test
                  Environment: {Variables: {OUT: %s}}
                  Events:
                    Order: {Type: SQS, Properties: {Queue: !GetAtt Orders.Arn, Enabled: %s}}
                    Refund: {Type: SNS, Properties: {Topic: !Ref Refunds}}
            """;

    /** Puts Checkout and Payment before Billing. Payment also feeds Checkout, which makes a cycle. */
    private static final String CHAIN = """
              Carts: {Type: AWS::SQS::Queue}
              Payments: {Type: AWS::SQS::Queue}
              Tips: {Type: AWS::SNS::Topic}
              CheckedOut:
                Type: AWS::SNS::Topic
                Properties: {Subscription: [{Protocol: sqs, Endpoint: !GetAtt Payments.Arn}]}
              Checkout:
                Type: AWS::Serverless::Function
                Properties:
                  Environment: {Variables: {IN: !Ref Carts, NEXT: %s, SERVICE: Payments}}
                  Events: {Cart: {Type: SQS, Properties: {Queue: !GetAtt Carts.Arn}}}
              Payment:
                Type: AWS::Serverless::Function
                Properties:
                  Environment: {Variables: {OUT: !Ref Orders, RETRY: !Ref Carts, SERVICE: Payments}}
                  Events:
                    Payment: {Type: SQS, Properties: {Queue: !GetAtt Payments.Arn}}
                    Tip: {Type: SNS, Properties: {Topic: !Ref Tips}}
            """;

    /** Three ways into Invoices as a dead letter. */
    private static final String REDRIVES = """
              Drafts:
                Type: AWS::SQS::Queue
                Properties: {RedrivePolicy: {deadLetterTargetArn: !GetAtt Retries.Arn, maxReceiveCount: 1}}
              Retries:
                Type: AWS::SQS::Queue
                Properties: {RedrivePolicy: {deadLetterTargetArn: !GetAtt Invoices.Arn, maxReceiveCount: 1}}
              Archived: {Type: AWS::SNS::Topic}
              Archiving:
                Type: AWS::SNS::Subscription
                Properties:
                  TopicArn: !Ref Archived
                  Protocol: sqs
                  Endpoint: !GetAtt InvoicesArchive.Arn
                  RedrivePolicy: {deadLetterTargetArn: !GetAtt Invoices.Arn}
            """;

    private static final String NO_INVOICE = "events?queue=Invoices&type=sent&exactly=0";

    private final FunctionEndpoint handler = new FunctionEndpoint();
    private final TestAccount tools = TestAccount.shared();

    @AfterEach
    void deleteAccount() {
        tools.request("DELETE", "accounts/" + tools.number, "");
        handler.close();
        tools.sqs.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "!Ref Invoices",
                "!GetAtt Invoices.Arn",
                "!GetAtt Invoices.QueueName",
                "!Sub '[\"${Invoices}\"]'",
                "!Ref Billed"
            })
    void aCheckForNoneFailsForAFunctionWithoutAHandler(String variable) {
        load(variable, true);
        tools.send("Orders", "an order");

        assertThat(failureOf(NO_INVOICE))
                .contains(
                        "Cannot confirm",
                        "allowPending",
                        "Billing has no handler",
                        "waiting in Orders",
                        "variable OUT");
    }

    @Test
    void aCheckForNoneFailsForADisabledTriggerEvenIfTheFunctionHasAHandler() {
        load("!Ref Invoices", false);
        attach("Billing");
        tools.send("Orders", "an order");

        assertThat(failureOf(NO_INVOICE)).contains("Billing has a disabled trigger");
    }

    @Test
    void aTopicCheckFailsForASubscribedFunctionThatMissedAMessage() {
        load("!Ref Billed", true);
        publishARefund();

        assertThat(failureOf("events?topic=Billed&type=published&exactly=0"))
                .contains("Billing has no handler", "missed a message from Refunds");
    }

    @Test
    void aCheckForNoRequestFailsToo() {
        load("!Ref Invoices", true);
        tools.send("Orders", "an order");

        assertThat(failureOf("requests?queue=Invoices&action=SendMessage&exactly=0"))
                .contains("Billing has no handler");
    }

    @ParameterizedTest
    @ValueSource(strings = {"events?type=sent", "requests?action=SendMessage"})
    void aFailedCheckNamesTheFunctionIfItsVariablesNameTheQueue(String check) {
        load("!Ref Invoices", true);
        tools.send("Orders", "an order");

        assertThat(tools.get(check + "&queue=Invoices&atLeast=1&wait=0s").toString())
                .contains("status=408", "Billing has no handler");
        assertThat(tools.get(check + "&queue=InvoicesArchive&atLeast=1&wait=0s").toString())
                .contains("status=408")
                .doesNotContain("has no handler");
    }

    @Test
    void aCheckForNoneThatFailsForLackOfAnyConsumerNamesTheFunction() {
        declare("!Ref Invoices", true);
        tools.send("Orders", "an order");

        assertThat(tools.get(NO_INVOICE + "&settle=0s").toString()).contains("status=409", "Billing has no handler");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Billing", "Orders"})
    void aCheckForNonePassesIfAHandlerHasRun(String attachedTo) {
        load("!Ref Invoices", true);
        attach(attachedTo);
        tools.send("Orders", "an order");
        ok(tools.get("events?queue=Orders&type=deleted&wait=60s"));

        assertThat(warningsAfter(NO_INVOICE)).isEmpty();
    }

    @Test
    void aCheckForNonePassesIfNoMessageWaitsOrTheTestHasReceivedIt() {
        load("!Ref Invoices", true);
        assertThat(warningsAfter(NO_INVOICE)).isEmpty();

        tools.send("Orders", "an order");
        assertThat(tools.receive("Orders")).hasSize(1);

        assertThat(warningsAfter("events?queue=Invoices&type=sent&exactly=0&allowPending=true&settle=0s"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"!Ref InvoicesArchive", "!Ref Refunds", "'https://sqs.us-east-1.amazonaws.com/1/Invoices'"})
    void aCheckForNoneFailsIfOnlyTheFunctionsCodeMayNameTheQueue(String variable) {
        load(variable, true);
        tools.send("Orders", "an order");

        assertBlamesOnlyTheCode(NO_INVOICE, "Billing has no handler, and a message is waiting in Orders");
        assertBlamesOnlyTheCode("requests?queue=Invoices&action=SendMessage&exactly=0", "Billing has no handler");
    }

    @Test
    void theCodeOfASubscribedFunctionMayNameTheQueueToo() {
        load("none", true);
        publishARefund();

        assertBlamesOnlyTheCode(NO_INVOICE, "Billing has no handler, and missed a message from Refunds");
    }

    @Test
    void aCheckForNonePassesIfATriggerIsDisabledAndNoVariableNamesTheQueue() {
        load("none", false);
        tools.send("Orders", "an order");

        assertThat(warningsAfter(NO_INVOICE)).isEmpty();
    }

    @Test
    void aCheckForNonePassesIfTheFunctionIsOnlyNamedLikeItsQueue() {
        load("Orders", true);
        tools.send("Orders", "an order");

        assertThat(warningsAfter("events?queue=Orders&type=sent&body=other&exactly=0&allowPending=true"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"!Ref Orders", "!Ref Payments", "!GetAtt Payments.QueueName", "!Ref CheckedOut", "!Ref Tips"})
    void aCheckForNoneFailsForAFunctionAnywhereEarlierInTheChain(String variable) {
        startChain(variable, "Payment", "Billing");

        assertThat(failureOf(NO_INVOICE)).contains("Checkout has no handler", "waiting in Carts", "variable NEXT");
    }

    @Test
    void aChainWithoutAnyHandlerNamesOnlyTheFunctionThatHasAMessage() {
        startChain("!Ref Payments");

        assertThat(failureOf(NO_INVOICE)).contains("Checkout has no handler").containsOnlyOnce("has no handler");
    }

    @Test
    void aCheckForNonePassesIfTheChainHasRunAsFarAsItsMessageGot() {
        startChain("!Ref Payments", "Checkout");
        ok(tools.get("events?queue=Carts&type=deleted&wait=60s"));

        assertThat(warningsAfter(NO_INVOICE)).isEmpty();
    }

    @Test
    void aSharedServiceNameDoesNotPutAFunctionInTheChain() {
        startChain("!Ref InvoicesArchive", "Payment", "Billing");

        assertBlamesOnlyTheCode(NO_INVOICE, "Checkout has no handler");
    }

    @ParameterizedTest
    @ValueSource(strings = {"!Ref Retries", "!Ref Drafts", "!Ref Archived"})
    void theChainFollowsRedrivePolicies(String variable) {
        load(TEMPLATE.formatted(variable, true) + REDRIVES);
        tools.send("Orders", "an order");

        assertThat(failureOf(NO_INVOICE)).contains("Billing has no handler");
    }

    @Test
    void aDeadLetterQueueDoesNotFeedItsSource() {
        load(TEMPLATE.formatted("!Ref Invoices", true) + REDRIVES);
        tools.send("Orders", "an order");

        assertBlamesOnlyTheCode("events?queue=Retries&type=sent&exactly=0", "Billing has no handler");
    }

    @Test
    void aCheckForNoDeadLetterFailsForTheSourcesOwnFunction() {
        load(TEMPLATE.formatted("none", true).replace("Orders.Arn", "Drafts.Arn") + REDRIVES);
        tools.send("Drafts", "a draft");

        assertThat(failureOf(NO_INVOICE)).contains("Billing has no handler", "dead letter");
    }

    private void publishARefund() {
        try (SnsClient sns = Sns.client(TestServer.shared().url(), tools.number, "any", "us-east-1")) {
            sns.publish(message -> message.topicArn("arn:aws:sns:us-east-1:" + tools.number + ":Refunds")
                    .message("a refund"));
        }
        ok(tools.get("events?topic=Refunds&type=skipped&wait=60s"));
    }

    private void startChain(String variable, String... attached) {
        load(TEMPLATE.formatted("!Ref Invoices", true) + CHAIN.formatted(variable));
        List.of(attached).forEach(this::attach);
        tools.send("Carts", "a cart");
    }

    private void load(String variable, boolean enabled) {
        load(TEMPLATE.formatted(variable, enabled));
    }

    /** Also polls another queue, because a check for none fails if the account has no consumer at all. */
    private void load(String template) {
        declare(template);
        assertThat(tools.receive("InvoicesArchive")).isEmpty();
    }

    private void declare(String variable, boolean enabled) {
        declare(TEMPLATE.formatted(variable, enabled));
    }

    private void declare(String template) {
        String body = JsonMapper.shared().writeValueAsString(Map.of("queues", template));
        ok(tools.request("PUT", "accounts/" + tools.number, body));
    }

    private void attach(String name) {
        ok(tools.post("queues/" + name + "/triggers", "{\"endpoint\":\"" + handler.url() + "\"}"));
    }

    /** Also shows that the check passes with {@code allowPending}, and then warns of the function. */
    private String failureOf(String check) {
        String text = Replies.failure(tools.get(check), 409, "InactiveFunction");
        assertThat(warningsAfter(check + "&allowPending=true"))
                .singleElement()
                .satisfies(warning ->
                        assertThat(text).contains(warning.split("passed, but a function has not run. ", 2)[1]));
        return text;
    }

    /** Also shows that the check passes with {@code allowPending}, without a warning. */
    private void assertBlamesOnlyTheCode(String check, String function) {
        assertThat(Replies.failure(tools.get(check), 409, "InactiveFunction"))
                .contains("set allowPending", function, "Its code could affect this check");
        assertThat(warningsAfter(check + "&allowPending=true")).isEmpty();
    }

    private List<String> warningsAfter(String check) {
        ok(tools.get(check));
        return ok(tools.get("warnings"))
                .at("/warnings")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    private static JsonNode ok(Reply reply) {
        assertThat(reply.status()).as("%s", reply).isBetween(200, 204);
        return reply.body();
    }
}
