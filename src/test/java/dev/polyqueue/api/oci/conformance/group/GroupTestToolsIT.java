package dev.polyqueue.api.oci.conformance.group;

import static dev.polyqueue.junit.Events.inQueue;
import static dev.polyqueue.junit.Events.received;
import static dev.polyqueue.junit.Events.sent;
import static dev.polyqueue.junit.FaultSpec.duplicate;
import static dev.polyqueue.junit.FaultSpec.error;
import static dev.polyqueue.junit.FaultSpec.reorder;
import static dev.polyqueue.junit.Requests.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.oracle.bmc.queue.QueueAdminClient;
import com.oracle.bmc.queue.QueueClient;
import com.oracle.bmc.queue.model.GetMessage;
import com.oracle.bmc.queue.requests.DeleteMessageRequest;
import com.oracle.bmc.queue.requests.GetConsumerGroupRequest;
import com.oracle.bmc.queue.requests.GetMessagesRequest;
import com.oracle.bmc.queue.requests.ListConsumerGroupsRequest;
import dev.polyqueue.admin.testtools.TestAccount;
import dev.polyqueue.api.oci.conformance.Clients;
import dev.polyqueue.api.oci.conformance.Oci;
import dev.polyqueue.api.oci.conformance.TestQueue;
import dev.polyqueue.junit.ApiRequest;
import dev.polyqueue.junit.Fault;
import dev.polyqueue.junit.MessageEvent;
import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.testing.TestServer;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks, {@code awaitIdle} and faults on a queue with consumer groups, through the Java client. */
class GroupTestToolsIT {

    private static final String PRIMARY = "Primary Consumer Group";

    private static final String url = TestServer.shared().url();
    private static final ChangingCaller caller = new ChangingCaller();

    // Shared, because each new client takes seconds to verify the signature of the SDK's jar
    private static final QueueClient data = Clients.data(url, caller);
    private static final QueueAdminClient admin = Clients.admin(url, caller);

    private final Polyqueue polyqueue = Polyqueue.createAccount(URI.create(url), """
            oci:
              compartmentId: shop
              queues:
                - displayName: orders
                  visibilityInSeconds: 3600
                  capabilities: [{type: CONSUMER_GROUPS}]
                  consumerGroups:
                    - {displayName: billing, deadLetterQueueDeliveryCount: 1}
                    - {displayName: large, filter: ':amount >= 1000'}
                    - {displayName: invoices, filter: ':invoice'}
                    - {displayName: audit, filter: ':audit'}
                - displayName: plain
                - displayName: invoices
                  capabilities: [{type: CONSUMER_GROUPS, primaryConsumerGroupDisplayName: audit}]
            """);
    private final TestQueue orders = new TestQueue(data, polyqueue.queueId("orders"));

    @BeforeEach
    void useAccount() {
        caller.moveTo(polyqueue.tenancyId());
    }

    @AfterEach
    void deleteAccount() {
        polyqueue.deleteAccount();
    }

    @AfterAll
    static void closeClients() {
        data.close();
        admin.close();
    }

    @Test
    void awaitIdleIgnoresUnpolledGroupsOnceOneHasBeenPolled() {
        orders.put("order");
        assertNotIdle(() -> polyqueue.awaitIdle("orders", Duration.ZERO), "2 visible");

        GetMessage message = get("billing").get(0);
        assertNotIdle(() -> polyqueue.awaitIdle("orders", Duration.ZERO), "found 1 in flight:");
        delete("billing", message);

        polyqueue.awaitIdle("orders");
        assertThat(polyqueue.warnings())
                .as("only the primary group has a message")
                .isEmpty();
        assertNotIdle(() -> polyqueue.awaitIdle("orders", "primary", Duration.ZERO), "1 visible");
    }

    @Test
    void awaitIdleWarnsOfMessagesInAnUnpolledGroup() {
        orders.putWith(Map.of("amount", "5000"), "order");
        delete("billing", get("billing").get(0));

        polyqueue.awaitIdle("orders", "billing");
        assertThat(polyqueue.warnings()).isEmpty();

        polyqueue.awaitIdle("orders");
        polyqueue.awaitIdle("orders");
        assertThat(polyqueue.warnings())
                .singleElement()
                .asString()
                .contains("orders (consumer group large)", "has never been polled");
        assertNotIdle(() -> polyqueue.awaitIdle("orders", id("large"), Duration.ZERO), "1 visible");
    }

    @Test
    void anEmptyPollCountsEvenAfterAReset() {
        assertThat(get("large")).isEmpty();
        polyqueue.reset(Duration.ZERO);

        orders.putWith(Map.of("amount", "5000"), "order");
        delete("billing", get("billing").get(0));

        assertNotIdle(
                () -> polyqueue.awaitIdle("orders", Duration.ZERO), "is waiting in orders (consumer group large)");
    }

    @Test
    void aNumberMatchesTheAttributesThatAFilterReadsAsThatNumber() {
        for (String amount : List.of("5000", "05000.00", "5e3", " 5000", "+5000")) {
            orders.putWith(Map.of("amount", amount), amount);
        }

        assertThat(get("large")).extracting(GetMessage::getContent).containsExactly("5000", "05000.00");
        assertThat(polyqueue.events(sent("orders").attribute("amount", new BigDecimal("5000.0"))))
                .extracting(MessageEvent::body)
                .containsExactly("5000", "05000.00");
        assertThat(polyqueue.events(sent("orders").attribute("amount", "5000"))).hasSize(1);
        assertThatThrownBy(() -> polyqueue.expect(sent("orders").body("5e3").attribute("amount", 5000), Duration.ZERO))
                .hasMessageContaining("attribute.amount=5e3 (which a filter does not read as a number)");
    }

    @Test
    void theDiagramsNamesWorkInChecks() {
        orders.put("order");
        get("billing");
        polyqueue.advanceUntilDeadLettered("billing", Duration.ofMillis(1));

        List<String> names = TestAccount.on(TestServer.shared(), polyqueue.account())
                .get("diagram")
                .at("/nodes")
                .valueStream()
                .map(node -> node.path("name").stringValue())
                .toList();
        assertThat(names).contains("billing", "billing-dlq", PRIMARY);
        names.stream().filter(name -> !name.startsWith("audit")).forEach(name -> polyqueue.events(inQueue(name)));

        assertThat(polyqueue.expect(sent("billing-dlq").body("order")))
                .isEqualTo(polyqueue.events(sent("orders-dlq").consumerGroup("billing")))
                .isEqualTo(polyqueue.events(sent(id("billing") + "-dlq")));
        assertThat(polyqueue.events(received("billing"))).hasSize(1);
        assertThat(polyqueue.events(received(PRIMARY))).isEmpty();
        assertThat(polyqueue.events(sent("large"))).isEmpty();
        assertThat(polyqueue.events(sent("large-dlq"))).isEmpty();
        assertThat(polyqueue.events(sent("primary-dlq"))).isEmpty(); // in the diagram only after the next count
        polyqueue.awaitIdle("billing");
        assertNotIdle(() -> polyqueue.awaitIdle("billing-dlq", Duration.ZERO), "1 visible");
        assertThatThrownBy(() -> polyqueue.events(sent("biling-dlq")))
                .hasMessageContaining("Did you mean billing-dlq?");
    }

    @Test
    void aQueueTakesPrecedenceOverAGroupAndAnAmbiguousGroupIsRefused() {
        orders.putWith(Map.of("invoice", "yes", "audit", "yes"), "order");

        assertThat(polyqueue.events(sent("invoices"))).isEmpty();
        assertThat(polyqueue.events(sent("orders").consumerGroup("invoices"))).hasSize(1);
        String choices = "queue invoices with consumer group audit or queue orders with consumer group audit";
        assertThatIllegalArgumentException()
                .isThrownBy(() -> polyqueue.events(sent("audit")))
                .withMessageContaining(choices);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> polyqueue.inject(duplicate("audit")))
                .withMessageContaining(choices);
    }

    @Test
    void aFaultHitsOnlyTheRequestsOfItsGroup() {
        orders.putWith(Map.of("amount", "5000"), "order");
        Fault fault = polyqueue.inject(error("DeleteMessage").queue("orders").consumerGroup("billing"));

        delete("large", get("large").get(0));
        assertThatThrownBy(() -> fault.awaitHits(1, Duration.ZERO))
                .hasMessageContainingAll("consumer group billing)", "DeleteMessage on orders (consumer group large)");
        GetMessage message = get("billing").get(0);
        Oci.assertError(400, "InvalidParameter", () -> delete("billing", message));

        fault.awaitHit();
        assertThat(polyqueue.requests(request("DeleteMessage").hitBy(fault)))
                .extracting(ApiRequest::consumerGroup)
                .containsExactly("billing");
    }

    @Test
    void aFaultTakesEveryNameOfAGroup() {
        String billing = id("billing");
        polyqueue.inject(error("GetMessages").queue(orders.id()).consumerGroup(billing));
        polyqueue.inject(error("GetMessages").queue("large"));
        polyqueue.inject(error("GetMessages").queue("orders").consumerGroup("primary"));
        polyqueue.inject(error("GetConsumerGroup").consumerGroup("billing"));

        assertThat(get("audit")).isEmpty();
        Oci.assertError(400, () -> get("billing"));
        Oci.assertError(400, () -> get("large"));
        Oci.assertError(400, orders::get);
        admin.getConsumerGroup(
                GetConsumerGroupRequest.builder().consumerGroupId(id("large")).build());
        Oci.assertError(
                400,
                () -> admin.getConsumerGroup(GetConsumerGroupRequest.builder()
                        .consumerGroupId(billing)
                        .build()));
    }

    @Test
    void duplicatesAndReorderingHitOnlyTheirGroup() {
        polyqueue.inject(duplicate("orders").consumerGroup("large"));
        polyqueue.inject(reorder("orders").consumerGroup("billing"));
        orders.putWith(Map.of("amount", "5000"), "first");
        orders.put("second");

        assertThat(orders.contents()).containsExactly("first", "second");
        assertThat(orders.contents()).isEmpty();
        assertThat(get("billing")).extracting(GetMessage::getContent).startsWith("second");
        assertThat(get("large")).hasSize(1);
        assertThat(get("large")).hasSize(1);
    }

    @Test
    void aDuplicateCanHitAGroupsDeadLetters() {
        orders.put("order");
        polyqueue.inject(duplicate("billing-dlq"));
        get("billing");
        polyqueue.advanceUntilDeadLettered("orders", "billing", Duration.ofMillis(1));

        assertThat(get(orders.id() + "-dlq", id("billing"))).hasSize(1);
        assertThat(get(orders.id() + "-dlq", id("billing"))).hasSize(1);
        polyqueue.expect(request("GetMessages").queue("billing-dlq").atLeast(2));
    }

    @Test
    void requestsAreCountedForEachGroup() {
        List.of("billing", "large", "billing", "large", "billing").forEach(this::get);
        String unknown = id("large").replace(".oc1.", ".oc2.");
        Oci.assertError(404, () -> get(orders.id(), unknown));

        polyqueue.expect(
                request("GetMessages").queue("orders").consumerGroup("billing").exactly(3));
        polyqueue.expect(request("GetMessages").consumerGroup(id("large")).exactly(2));
        polyqueue.expect(request("GetMessages").queue(orders.id()).exactly(6));
        polyqueue.expect(request("GetMessages").consumerGroup(unknown).failed());
        polyqueue.expectNone(request("GetMessages").queue("orders").consumerGroup("audit"));
    }

    @Test
    void aFailureNamesThePrimaryGroupUnlessTheQueueHasNoGroups() {
        orders.get();
        new TestQueue(data, polyqueue.queueId("plain")).get();

        assertThatThrownBy(() -> polyqueue.expect(request("GetMessages").consumerGroup("billing"), Duration.ZERO))
                .hasMessageContainingAll(
                        "GetMessages on orders (consumer group " + PRIMARY + "): ", "GetMessages on plain: ");
    }

    @Test
    void aGroupThatNoRequestCanHaveIsRefused() {
        get("billing");

        assertThatThrownBy(() -> polyqueue.expectNone(
                        request("GetMessages").queue("orders").consumerGroup("biling")))
                .hasMessageContaining("There is no consumer group named biling in queue orders. Did you mean billing?");
        assertThatThrownBy(() -> polyqueue
                        .inject(error("GetMessages").consumerGroup("biling"))
                        .awaitHits(1, Duration.ZERO))
                .hasMessageContaining("Did you mean billing?");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> polyqueue.expectNone(request("PutMessages").queue("billing")))
                .withMessageContaining("PutMessages requests cannot be filtered by consumer group");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> polyqueue.inject(error("PurgeQueue").consumerGroup("billing")))
                .withMessageContaining("PurgeQueue requests cannot be filtered by consumer group");
    }

    private static void assertNotIdle(Runnable awaitIdle, String text) {
        assertThatThrownBy(awaitIdle::run).isInstanceOf(AssertionError.class).hasMessageContaining(text);
    }

    private String id(String group) {
        var request = ListConsumerGroupsRequest.builder().queueId(orders.id()).displayName(group);
        return admin.listConsumerGroups(request.build())
                .getConsumerGroupCollection()
                .getItems()
                .get(0)
                .getId();
    }

    private List<GetMessage> get(String group) {
        return get(orders.id(), id(group));
    }

    private List<GetMessage> get(String queueId, String groupId) {
        var request = GetMessagesRequest.builder().queueId(queueId).consumerGroupId(groupId);
        return data.getMessages(request.limit(20).timeoutInSeconds(0).build())
                .getGetMessages()
                .getMessages();
    }

    private void delete(String group, GetMessage message) {
        data.deleteMessage(DeleteMessageRequest.builder()
                .queueId(orders.id())
                .consumerGroupId(id(group))
                .messageReceipt(message.getReceipt())
                .build());
    }
}
