package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static dev.polyqueue.admin.testtools.Replies.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.aliyun.mns.model.RawTopicMessage;
import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Messages that a filter keeps from a consumer group or a subscription, in events, checks, warnings and counts. */
class UnmatchedMessagesIT {

    private static final String QUEUES = """
            sqs:
              queues: [{name: invoices}]
            oci:
              compartmentId: shop
              queues:
                - displayName: expenses
                  deadLetterQueueDeliveryCount: 2
                  capabilities: [{type: CONSUMER_GROUPS, isPrimaryConsumerGroupEnabled: false}]
                  consumerGroups: [{displayName: executives, filter: ':team = "exec-expenses"'}]
                - displayName: bills
                  capabilities: [{type: CONSUMER_GROUPS}]
                  consumerGroups:
                    - {displayName: large, filter: ':amount >= 1000'}
                    - {displayName: paused, isEnabled: false}
            mns:
              queues: [{name: mails}]
              topics:
                - name: news
                  subscriptions: [{name: urgent-only, Endpoint: 'acs:mns:cn-local:1:queues/mails', FilterTag: urgent}]
                - name: unread
            """;

    private static final String WRONG_CASE = "executives: its filter `:team = \"exec-expenses\"` does not match: the"
            + " attribute team is \"Exec-expenses\"; near miss: it differs from \"exec-expenses\" only in case;"
            + " Primary Consumer Group: it is disabled";
    private static final String MISSPELLED = "its filter `:amount >= 1000` does not match: the attribute amount is"
            + " missing; near miss: the message has Amount";

    private final CreatedAccount test = CreatedAccount.with(QUEUES);
    private final TestAccount tools = test.tools;

    @AfterEach
    void closeClients() {
        test.close();
    }

    private void putExpense(String team) {
        test.put(test.ocid("expenses"), "lunch", Map.of("team", team));
    }

    private void putBill(String attribute, String value) {
        test.put(test.ocid("bills"), "server", Map.of(attribute, value));
    }

    private void publish(String topic, String tag) {
        RawTopicMessage message = new RawTopicMessage();
        message.setMessageBody("storm");
        message.setMessageTag(tag);
        test.mns.getTopicRef(topic).publishMessage(message);
    }

    private String missed(String query) {
        return failure(tools.get("events?atLeast=1&" + query), 408, "Timeout");
    }

    private List<String> warnings() {
        return texts(tools.get("warnings").at("/warnings"), "");
    }

    private static List<String> texts(JsonNode array, String pointer) {
        return array.valueStream().map(each -> each.at(pointer).asString("")).toList();
    }

    @Test
    void aDroppedEventQuotesTheFilterAndPointsOutAValueInAnotherCase() {
        putExpense("Exec-expenses");

        assertThat(values(tools.get("events?queue=expenses&type=dropped"), "reason"))
                .containsExactly(WRONG_CASE);
    }

    @Test
    void aSentEventSaysWhyEnabledGroupsSkippedTheMessage() {
        putBill("Amount", "5000");
        putBill("amount", "5000");

        assertThat(values(tools.get("events?queue=bills"), "reason"))
                .containsExactly("skipped by large: " + MISSPELLED, "");
    }

    @Test
    void everyKindOfFailedCheckExplainsADroppedMessageOnce() {
        putExpense("Exec-expenses");
        putExpense("Exec-expenses");

        assertThat(List.of(
                        tools.get("events?queue=expenses&type=sent&atLeast=1"),
                        tools.get("events?queue=expenses&consumerGroup=executives&type=received&atLeast=1"),
                        tools.get("events?queue=invoices&atLeast=1"),
                        tools.get("requests?action=DeleteMessage&atLeast=1"),
                        tools.post("clock/advance-until-dead-lettered", "{\"queue\":\"expenses\",\"wait\":\"10ms\"}")))
                .allSatisfy(reply -> assertThat(reply.at("/detail").asString(""))
                        .containsOnlyOnce("\"lunch\" was dropped because it matches no consumer group in expenses ("
                                + WRONG_CASE + ")"));
    }

    @Test
    void aFailedCheckPointsOutAMisspelledAttributeAlthoughAnotherGroupGotTheMessage() {
        putBill("Amount", "5000");

        for (String query : List.of(
                "queue=bills&consumerGroup=large&type=sent",
                "queue=bills&type=deleted",
                "queue=bills&type=sent&body=other",
                "queue=invoices")) {
            assertThat(missed(query))
                    .contains("\"server\" was skipped by bills (consumer group large) (" + MISSPELLED + ")")
                    .doesNotContain("paused");
        }
        assertThat(missed("queue=bills&consumerGroup=paused"))
                .contains("was skipped by bills (consumer group paused) (it is disabled)");
        assertThat(warnings()).as("the message is not lost").isEmpty();
    }

    @Test
    void aNearMissIsNotHiddenAmongMessagesThatTheFilterIsMeantToSkip() {
        for (String team : List.of("sales", "Exec-expenses", "legal", "support")) {
            putExpense(team);
        }

        assertThat(missed("queue=expenses&type=sent")).contains(WRONG_CASE, "(and 2 others like it)");
        assertThat(warnings()).singleElement().asString().contains(WRONG_CASE);
    }

    @Test
    void aQueueThatDropsMessagesGetsOneWarningUntilTheReset() {
        putExpense("exec-expenses");
        assertThat(warnings()).isEmpty();

        for (int i = 0; i < 2; i++) {
            putExpense("Exec-expenses");
            assertThat(warnings())
                    .singleElement()
                    .asString()
                    .endsWith("was dropped because it matches no consumer group in expenses (" + WRONG_CASE + ").");
        }

        assertThat(tools.post("reset", "").status()).isLessThan(300);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void oneWarningCountsTheLostMessagesAlthoughTheTestWaitsForTheirQueue() {
        for (int i = 0; i < 6; i++) {
            putExpense("Exec-expenses");
            publish("news", "Urgent");
        }

        for (String idle : List.of("expenses/idle", "expenses/idle?consumerGroup=executives", "mails/idle")) {
            assertThat(tools.get("queues/" + idle).status()).isEqualTo(200);
        }
        assertThat(tools.get("events?queue=mails&exactly=0&allowPending=true").status())
                .isEqualTo(200);

        assertThat(warnings())
                .satisfiesExactly(
                        dropped -> assertThat(dropped)
                                .startsWith("6 messages were dropped from expenses.")
                                .contains(WRONG_CASE),
                        skipped -> assertThat(skipped).startsWith("6 messages matched no subscription to topic news."));
    }

    @Test
    void theIdleWarningNamesTheFilterThatKeptAGroupEmpty() {
        putBill("Amount", "5000");

        assertThat(tools.get("queues/bills/idle?consumerGroup=large").status()).isEqualTo(200);

        assertThat(warnings())
                .singleElement()
                .asString()
                .contains("no message reached bills (consumer group large)", MISSPELLED)
                .doesNotContain("use that queue");
    }

    @Test
    void anAbsenceCheckWarnsIfAFilterOnlyJustMissedAMessage() {
        String none = "events?queue=bills&consumerGroup=large&type=sent&exactly=0&allowPending=true";
        putBill("amount", "1");
        assertThat(tools.get(none).status()).isEqualTo(200);
        assertThat(warnings()).isEmpty();

        putBill("Amount", "5000");
        assertThat(tools.get(none + "&body=other").status()).isEqualTo(200);
        assertThat(warnings()).isEmpty();
        assertThat(tools.get(none).status()).isEqualTo(200);
        assertThat(warnings()).singleElement().asString().contains(MISSPELLED);
    }

    @Test
    void allowingANearMissOfTheCriteriaKeepsTheWarningAboutAFilter() {
        String none = "events?queue=bills&consumerGroup=large&type=sent&exactly=0&allowPending=true";
        putBill("Amount", "5000");

        assertThat(tools.get(none + "&allowNearMiss=true").status()).isEqualTo(200);

        assertThat(warnings()).singleElement().asString().contains(MISSPELLED);
    }

    @Test
    void aLaterNearMissReplacesTheQueuesWarning() {
        putExpense("sales");
        assertThat(warnings()).singleElement().asString().contains("sales");

        putExpense("Exec-expenses");
        assertThat(warnings()).singleElement().asString().contains(WRONG_CASE);
    }

    @Test
    void aDroppedMessageComesBeforeAnyNumberOfOtherWarnings() {
        Sns sns = Sns.on(TestServer.shared(), tools.number);
        for (int i = 0; i < 11; i++) {
            String topic = sns.topic("orders-" + i, Map.of());
            sns.subscribe(topic, "sqs", sns.queue(), Map.of());
            sns.publish(topic, "AWS would need a queue policy");
        }
        await().until(() -> warnings().contains("Further warnings were omitted"));

        putExpense("Exec-expenses");

        assertThat(warnings()).first().asString().contains(WRONG_CASE);
    }

    @Test
    void theConsoleCountsDroppedMatchedAndSkippedMessagesAndRanksTheQueueFirst() {
        putBill("amount", "1");
        putExpense("Exec-expenses");
        putExpense("sales");
        assertThat(texts(tools.get("queues?sort=worst&empty=false").at("/queues"), "/name"))
                .startsWith("expenses");

        putExpense("exec-expenses");
        tools.post("queues/expenses/purge?api=OCI", "");

        JsonNode queue = tools.get("queues/expenses?api=OCI").body();
        assertThat(queue.path("dropped").intValue()).isEqualTo(2);
        assertThat(queue.path("groups")
                        .valueStream()
                        .filter(group -> group.has("id"))
                        .map(group -> "%s %s %s"
                                .formatted(
                                        group.path("displayName").stringValue(),
                                        group.path("matched"),
                                        group.path("skipped"))))
                .containsExactly("Primary Consumer Group 0 3", "executives 1 2");
    }

    @Test
    void anMnsTagInADifferentCaseIsPointedOutWarnedAboutAndCounted() {
        publish("unread", "urgent");
        publish("news", "urgent");
        assertThat(warnings()).isEmpty();
        publish("news", "Urgent");

        String reason = "its filter tag \"urgent\" does not match: the message's tag is \"Urgent\"; near miss: it"
                + " differs from \"urgent\" only in case";
        assertThat(values(tools.get("events?topic=news&type=skipped"), "reason"))
                .containsExactly(reason);
        assertThat(missed("queue=mails&type=deleted")).containsOnlyOnce(reason);
        assertThat(warnings())
                .singleElement()
                .asString()
                .endsWith("matched no subscription to topic news (" + reason + ").");
        JsonNode topic = tools.get("topics/news?api=MNS").body();
        assertThat(topic.path("unmatched").intValue()).isOne();
        assertThat(topic.at("/subscriptions/0/counts/skipped").intValue()).isOne();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topic=orders&type=skipped&atLeast=1",
                "topic=orders&subscription=invoices&type=skipped&exactly=1",
                "topic=orders&type=pushed&exactly=0",
                "queue=invoices&type=sent&exactly=0",
                "queue=expenses&type=dropped&atLeast=1",
                "queue=expenses&type=sent&body=lunch&exactly=0",
                "queue=expenses&consumerGroup=executives&type=received&exactly=0",
                "topic=news&type=skipped&atLeast=1",
                "topic=news&subscription=urgent-only&type=pushed&exactly=0",
                "queue=mails&exactly=0"
            })
    void aSkipThatACheckAskedForGetsNoWarning(String check) {
        String checked =
                check.contains("expenses") ? "expenses" : check.matches(".*(news|mails).*") ? "news" : "orders";
        loseAMessageInEachProvider();

        pass(check);

        assertThat(warnings()).hasSize(2).noneMatch(warning -> warning.contains(checked));
    }

    @Test
    void checksThatDoNotDependOnTheSkipLeaveItsWarning() {
        loseAMessageInEachProvider();

        for (String queue : List.of("invoices", "expenses", "mails")) {
            pass("queue=" + queue + "&type=sent&body=other&exactly=0");
            pass("queue=" + queue + "&type=expired&exactly=0");
        }
        pass("queue=expenses-dlq&type=sent&exactly=0");
        pass("queue=bills&type=sent&exactly=0");
        pass("topic=orders&type=published&exactly=1");
        pass("topic=news&atLeast=1");
        pass("type=skipped");
        failure(tools.get("events?type=dropped&atLeast=2"), 408, "Timeout");

        assertThat(warnings()).hasSize(3);
    }

    @Test
    void anExactCountAsksForTheSkipOfTheOtherMessagesButNotOfLaterOnes() {
        putExpense("exec-expenses");
        putExpense("sales");
        pass("queue=expenses&type=sent&atLeast=1");
        assertThat(warnings()).hasSize(1);

        pass("queue=expenses&type=sent&exactly=1");
        assertThat(warnings()).isEmpty();

        putExpense("legal");
        assertThat(warnings()).singleElement().asString().startsWith("Message").contains("legal");
    }

    @Test
    void aNearMissIsIntendedOnlyIfACheckExpectsTheSkipItself() {
        publish("news", "Urgent");
        pass("queue=mails&type=sent&exactly=0");
        assertThat(warnings()).singleElement().asString().contains("near miss");

        pass("topic=news&type=skipped&atLeast=1");
        assertThat(warnings()).isEmpty();
    }

    private void loseAMessageInEachProvider() {
        Sns sns = Sns.on(TestServer.shared(), tools.number);
        String topic = sns.topic("orders", Map.of());
        String queue = "arn:aws:sqs:us-east-1:" + tools.number + ":invoices";
        sns.subscribe(topic, "sqs", queue, Map.of("FilterPolicy", "{\"color\": [\"red\"]}"));
        sns.publish(topic, "Hello");
        putExpense("sales");
        publish("news", "routine");
    }

    private void pass(String check) {
        var reply = tools.get("events?" + check + (check.contains("exactly") ? "&allowPending=true" : ""));
        assertThat(reply.status()).as("%s", reply).isEqualTo(200);
    }

    @Test
    void snsWarnsOnlyIfAllSubscriptionsSkipAMessage() {
        Sns sns = Sns.on(TestServer.shared(), tools.number);
        String topic = sns.topic("orders", Map.of());
        String other = sns.topic("returns", Map.of());
        for (String each : List.of(topic, other)) {
            sns.subscribe(each, "sqs", sns.queue(), Map.of("FilterPolicy", "{\"color\": [\"red\"]}"));
        }
        sns.subscribe(other, "sqs", sns.queue(), Map.of());
        sns.publish(topic, "Hello");
        sns.publish(other, "Hello");

        assertThat(warnings())
                .filteredOn(warning -> warning.contains("matched no subscription"))
                .singleElement()
                .asString()
                .contains("to topic orders (its filter policy does not match: the message has no attributes)");
    }
}
