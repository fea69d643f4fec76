package dev.polyqueue.admin.testtools;

import static dev.polyqueue.admin.testtools.Replies.failure;
import static dev.polyqueue.admin.testtools.Replies.values;
import static dev.polyqueue.api.oci.conformance.FifoQueue.contents;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.testtools.TestAccount.Reply;
import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.api.oci.conformance.FifoQueue.Received;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The test tools on OCI's channels, above all those of FIFO queues. */
class OciChannelsIT {

    private final FifoQueue orders = FifoQueue.create(
            "'visibilityInSeconds':30",
            "'retentionInSeconds':600",
            "'deadLetterQueueDeliveryCount':2",
            "'fifoConfig':{'deduplicationWindowSeconds':60}");
    private final TestAccount tools = TestAccount.on(TestServer.shared(), orders.account());

    @AfterEach
    void closeClient() {
        tools.sqs.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"FIFO", "STANDARD"})
    void messageGroupSelectsAChannelsEvents(String type) {
        FifoQueue jobs = createJobs(type);
        jobs.put("other", "stays");
        jobs.put("deleted", "a");
        jobs.put("dead", "b");
        jobs.put("purged", "c");

        Received a = receive(jobs, "deleted");
        jobs.hide(a, 10).ok();
        advance("11s");
        jobs.hide(a, 10).ok();
        advance("11s");
        assertThat(jobs.delete(a)).isEqualTo(204);
        jobs.hide(receive(jobs, "dead"), 0).ok();
        jobs.hide(receive(jobs, "dead"), 0).ok();
        changeInConsole(jobs, "primary-dlq", "redrive");
        jobs.purge("{'purgeType':'NORMAL','channelIds':['purged']}");
        advance("10m");

        assertThat(story("deleted")).isEqualTo("sent received extended lateExtension extended lateDelete deleted");
        assertThat(story("dead"))
                .isEqualTo("sent received released received released deadLettered sent redriven sent expired");
        assertThat(story("purged")).isEqualTo("sent purged");
        assertThat(values(tools.get("events?queue=jobs&messageGroup=other&type=expired"), "body"))
                .containsExactly("stays");
        assertThat(failure(tools.get("events?queue=jobs&type=purged&messageGroup=other&atLeast=1"), 408, "Timeout"))
                .contains("\"c\" has messageGroup=purged.");
    }

    @Test
    void aFailedCheckExplainsADuplicateUntilTheClockEndsTheWindow() {
        long id = orders.put("eu", "a").at("/0/id").longValue();
        advance("59s");
        orders.put("eu", "a");

        assertThat(failure(tools.get("events?queue=orders&type=sent&atLeast=2"), 408, "Timeout"))
                .contains("Message " + id + " \"a\" was discarded by orders because it has the same deduplication ID"
                        + " as an earlier message in its channel eu, within the deduplication window of 60 s.");
        advance("1s");
        orders.put("eu", "a");
        assertThat(story("eu")).isEqualTo("sent deduplicated sent");
    }

    @Test
    void aFailedCheckExplainsAMessageThatWaitsBehindABatch() {
        orders.put("eu", "a", "b");
        long first = orders.get("eu").get(0).id();
        String cursor = tools.get("events").at("/cursor").stringValue();
        orders.put("eu", "c");
        orders.put("us", "d");

        String busy = "\"c\" is waiting in orders and has not been received; its channel eu is busy while message "
                + first + " and 1 other are in flight.";
        String free = "\"d\" is waiting in orders and has not been received.";
        assertThat(failure(tools.get("events?queue=orders&type=received&atLeast=1&after=" + cursor), 408, "Timeout"))
                .contains(busy, free);
        assertThat(notIdle()).contains("found 2 visible and 2 in flight", busy, free, "for another 30 s (and 1 other");
        assertThat(tools.get("report").at("/message").stringValue()).contains(busy, free);
        advance("30s");
        assertThat(notIdle()).contains("found 4 visible").doesNotContain("busy");
    }

    @Test
    void aFailedCheckExplainsAMessageThatWaitsBehindALaterOne() {
        orders.put("eu", "a", "b");
        List<Received> batch = orders.get("eu");
        orders.hide(batch.get(0), 0).ok();

        assertThat(notIdle())
                .contains("released instead of deleted; it is visible again in orders; its channel eu is busy while"
                        + " message " + batch.get(1).id() + " is in flight.");
        orders.delete(batch.get(1));
        assertThat(notIdle()).doesNotContain("busy");
    }

    @Test
    void aChannelOfAStandardQueueIsNeverCalledBusy() {
        FifoQueue jobs = createJobs("STANDARD");
        jobs.put("eu", "a");
        receive(jobs, "eu");
        jobs.put("eu", "b");

        assertThat(failure(tools.get("queues/jobs/idle"), 408, "Timeout"))
                .contains("\"b\" is waiting in jobs and has not been received.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "&channelFilter=eu"})
    void theClockAdvancesUntilABatchIsDeadLettered(String filter) {
        orders.put("eu", "a", "b");
        orders.put("us", "c");

        CompletableFuture<Reply> advance = advanceUntilDeadLettered("200ms");
        while (!advance.isDone()) { // a consumer that fails
            orders.request("limit=20&timeoutInSeconds=1" + filter);
        }

        assertThat(advance.join().at("/deliveries").asInt(0))
                .as("%s", advance.join())
                .isEqualTo(2);
        assertThat(values(tools.get("events?queue=orders-dlq&type=sent&messageGroup=eu&atLeast=2&wait=60s"), "body"))
                .containsExactly("a", "b");
    }

    @Test
    void theClockAdvancesAfterAnotherChannelsMessageHasSucceeded() {
        orders.put("eu", "bad");

        CompletableFuture<Reply> advance = advanceUntilDeadLettered("500ms");
        while (!advance.isDone()) {
            for (Received bad : FifoQueue.received(orders.request("timeoutInSeconds=1"))) {
                orders.put("us", "good " + bad.deliveryCount());
                orders.get("us").forEach(orders::delete);
            }
        }

        assertThat(advance.join().at("/event/body").asString(""))
                .as("%s", advance.join())
                .isEqualTo("bad");
    }

    @Test
    void aDeadLetterAndARedrivenMessageKeepTheirHistory() {
        orders.put("eu", "a");
        exhaust();
        orders.put("us", "b");
        exhaust();
        orders.deadLetters().delete(orders.deadLetters().get("eu").get(0));
        changeInConsole(orders, "primary-dlq", "redrive");
        orders.delete(orders.get("us").get(0));
        orders.put("asia", "c");
        exhaust();
        changeInConsole(orders, "primary-dlq", "redrive");
        changeInConsole(orders, "primary", "delete");

        assertThat(values(tools.get("events?queue=orders-dlq&type=deleted"), "body"))
                .containsExactly("a");
        assertThat(values(tools.get("events?queue=orders&type=deleted"), "body"))
                .containsExactly("b", "c");
        assertThat(tools.get("report").at("/message").stringValue()).doesNotContain("Remaining messages");
    }

    @Test
    void aPurgeEndsTheReceivesOfItsMessages() {
        orders.put("eu", "a");
        orders.put("us", "b");
        Received purged = orders.get("eu").get(0);
        orders.get("us");

        orders.purge("{'purgeType':'NORMAL','channelIds':['eu']}");
        advance("31s");
        orders.delete(purged);
        orders.purge("{'purgeType':'BOTH'}");

        assertThat(story("eu")).isEqualTo("sent received purged");
        assertThat(story("us")).isEqualTo("sent received purged");
    }

    @Test
    void aConsumerIsNotLateIfItsMessageExpiresWithinTheTimeout() {
        orders.put("eu", "a");
        advance("595s");
        Received message = orders.get("eu").get(0);

        advance("10s");
        orders.delete(message);

        assertThat(story("eu")).isEqualTo("sent received expired");
    }

    @Test
    void aCorrectApplicationGetsNoWarnings() {
        orders.put("eu", "a", "b", "a");
        List<Received> batch = orders.get("eu");
        orders.assertBusy("eu");
        orders.hide(batch.get(1), 60).ok();
        orders.delete(batch.get(0));
        advance("45s");
        orders.delete(batch.get(1));

        assertThat(tools.get("queues/orders/idle").status()).isEqualTo(200);
        assertThat(values(tools.get("events?queue=orders&type=deleted&exactly=2"), "body"))
                .containsExactly("a", "b");
        assertThat(values(tools.get("events?queue=orders&type=lateDelete,lateExtension&exactly=0"), "body"))
                .isEmpty();
        assertThat(tools.get("warnings").at("/warnings").toString()).isEqualTo("[]");
    }

    @Test
    void aResetFreesChannelsAndForgetsDeduplicationIds() {
        orders.put("eu", "a", "b");
        orders.get("eu");

        assertThat(tools.post("reset?wait=0s", "").at("/inFlight").intValue()).isEqualTo(2);

        orders.put("eu", "a");
        assertThat(contents(orders.get("eu"))).containsExactly("a");
    }

    @Test
    void aBatchAndTheWindowKeepTheirRemainingTimeWhenTheClockGoesBack() {
        advance("1d");
        orders.put("eu", "a", "b");
        List<Received> batch = FifoQueue.received(orders.request("limit=2&visibilityInSeconds=300"));

        assertThat(tools.request("DELETE", "clock", "").status()).isEqualTo(200);
        tools.post("clock/freeze", "");

        assertThat(orders.put("eu", "a").at("/0/isDeduplicated").booleanValue()).isTrue();
        assertThat(orders.delete(batch.get(0))).isEqualTo(204);
        advance("200s");
        orders.assertBusy("eu");
        orders.put("eu", "a");
        advance("100s");
        assertThat(contents(orders.get())).containsExactly("b", "a");
    }

    @Test
    void channelBusyCanBeInjected() {
        orders.put("eu", "a");
        tools.inject("{'action':'GetMessages','queue':'orders','error':'ChannelBusy'}");

        orders.assertBusy("eu");

        assertThat(contents(orders.get("eu"))).containsExactly("a");
        orders.assertBusy("eu");
        assertThat(tools.requests("action=GetMessages&error=ChannelBusy&atLeast=2&wait=60s"))
                .extracting(request -> request.hasNonNull("fault"))
                .containsExactlyInAnyOrder(true, false);
    }

    @Test
    void anEntryThatAFaultFailsKeepsItsChannelBusy() {
        orders.put("eu", "a", "b");
        List<Received> batch = orders.get("eu");
        tools.inject("{'action':'DeleteMessages','error':true,'entries':1}");

        String entries = "{\"entries\":[{\"receipt\":\"%s\"},{\"receipt\":\"%s\"}]}"
                .formatted(batch.get(0).receipt(), batch.get(1).receipt());
        orders.http()
                .post(orders.path() + "/messages/actions/deleteMessages", entries)
                .ok();

        assertThat(values(tools.get("events?queue=orders&type=deleted"), "body"))
                .containsExactly("b");
        orders.assertBusy("eu");
    }

    @ParameterizedTest
    @ValueSource(strings = {"duplicate", "reorder"})
    void faultsNeverDuplicateOrReorderAChannel(String effect) {
        orders.put("eu", "a", "b");
        tools.inject("{'" + effect + "':true}");

        List<Received> batch = orders.get();
        batch.forEach(orders::delete);

        assertThat(contents(batch)).containsExactly("a", "b");
        assertThat(orders.get()).isEmpty();
        assertThat(failure(tools.post("faults/verify", ""), 409, "FaultNotHit")).contains("a queue that is not FIFO");
    }

    /** A second queue, whose messages must be received with {@link #receive}. */
    private FifoQueue createJobs(String type) {
        RawOci http = orders.http();
        String creation = """
                {"displayName": "jobs", "compartmentId": "shop", "queueType": "%s", "retentionInSeconds": 600,
                 "deadLetterQueueDeliveryCount": 2}""".formatted(type);
        String id = http.get("/workRequests/" + http.post("/queues", creation).accepted())
                .at("/resources/0/identifier")
                .stringValue();
        return new FifoQueue(orders.server(), orders.account(), http, id);
    }

    /** Works on a standard queue too, whose messages have no sequence number. */
    private static Received receive(FifoQueue queue, String channel) {
        JsonNode message = queue.poll(channel, 0).at("/messages/0");
        return new Received(0, 0, "", channel, message.get("receipt").stringValue(), 0);
    }

    private void exhaust() {
        for (int attempt = 1; attempt <= 2; attempt++) {
            orders.get().forEach(message -> orders.hide(message, 0).ok());
        }
    }

    /** Applies an action to the only message of a consumer group. */
    private void changeInConsole(FifoQueue queue, String group, String action) {
        queue.counts(""); // moves the due dead letters, which the console's list does not wait for
        String path = "queues/" + queue.id().substring(queue.id().lastIndexOf('.') + 1) + "/%s?api=OCI&group=" + group;
        String key = tools.get(path.formatted("messages")).at("/messages/0/key").stringValue();
        Reply reply = tools.post(
                path.formatted("actions"), "{\"action\":\"%s\",\"messages\":[\"%s\"]}".formatted(action, key));
        assertThat(reply.status()).as("%s", reply).isEqualTo(200);
    }

    private CompletableFuture<Reply> advanceUntilDeadLettered(String processingTime) {
        String json = "{\"queue\":\"orders\",\"wait\":\"20s\",\"processingTime\":\"" + processingTime + "\"}";
        return tools.begin("POST", "clock/advance-until-dead-lettered", json);
    }

    /** The types of a channel's events, in order. */
    private String story(String channel) {
        return String.join(" ", values(tools.get("events?messageGroup=" + channel), "type"));
    }

    private String notIdle() {
        return failure(tools.get("queues/orders/idle"), 408, "Timeout");
    }

    private void advance(String by) {
        assertThat(tools.post("clock/advance", "{\"by\":\"" + by + "\"}").status())
                .isEqualTo(200);
    }
}
