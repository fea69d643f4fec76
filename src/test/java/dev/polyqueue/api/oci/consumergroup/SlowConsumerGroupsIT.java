package dev.polyqueue.api.oci.consumergroup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.api.oci.conformance.RawOci.Answer;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;

/** Consumer groups that take an hour to create, update and delete. */
@Contract(
        value = {"2.5", "5.4"},
        evidence = Evidence.ASSUMED)
@ResourceLock(SharedServer.LIMITED_CLOCK)
class SlowConsumerGroupsIT {

    private static final Duration WORK = Duration.ofHours(1);

    private static TestServer server;
    private static RawOci http;

    @BeforeAll
    static void start() {
        server = SharedServer.LIMITED.get();
        http = new RawOci(server.url());
    }

    @Test
    void aConsumerGroupPassesThroughAllLifecycleStates() {
        String queue = queue();
        Set<String> etags = new HashSet<>();
        String group = resource(createGroup(queue, "g").accepted());
        String path = "/consumerGroups/" + group;

        assertState(path, "CREATING", etags);
        http.put(path, "{\"isEnabled\":false}").refused(409, "IncorrectState");
        http.delete(path).refused(409, "IncorrectState");
        finishWork();
        assertState(path, "ACTIVE", etags);

        String update =
                http.put(path, "{\"isEnabled\":false,\"filter\":\":a\"}").accepted();
        assertState(path, "UPDATING", etags);
        assertThat(http.get(path).at("/filter").stringValue()).isEqualTo(":a");
        assertThat(work(update).at("/resources/0/actionType").stringValue()).isEqualTo("IN_PROGRESS");
        http.put(path, "{\"isEnabled\":true}").refused(409, "IncorrectState");
        finishWork();
        assertState(path, "INACTIVE", etags);
        assertThat(work(update).at("/resources/0/actionType").stringValue()).isEqualTo("UPDATED");

        String delete = http.delete(path).accepted();
        assertState(path, "DELETING", etags);
        createGroup(queue, "g").refused(409, "Conflict");
        finishWork();
        assertState(path, "DELETED", etags);
        assertThat(work(delete).at("/resources/0/actionType").stringValue()).isEqualTo("DELETED");
        assertThat(etags).as("a different etag in every state").hasSize(6);
        createGroup(queue, "g").accepted();
    }

    @Test
    void deletedConsumerGroupsAreRemovedFromTheDatabase() {
        String queue = queue();
        String group = resource(createGroup(queue, "g").accepted());
        finishWork();
        http.delete("/consumerGroups/" + group).accepted();
        finishWork();

        assertThat(http.get("/consumerGroups?queueId=" + queue).texts("/items", "lifecycleState"))
                .containsExactlyInAnyOrder("ACTIVE", "DELETED");
        assertThat(server.bean(QueueService.class)
                        .find(Ocid.queue(queue).key(Tenancies.DEFAULT_ACCOUNT))
                        .orElseThrow()
                        .consumerGroups())
                .hasSize(1);
    }

    @Test
    void deletedQueuesAreRemovedFromTheDatabase() {
        String queue = queue();
        http.delete("/queues/" + queue).accepted();
        assertThat(http.get("/consumerGroups/" + queue).at("/lifecycleState").stringValue())
                .isEqualTo("DELETING");
        assertThat(server.bean(QueueService.class).find(Ocid.queue(queue).key(Tenancies.DEFAULT_ACCOUNT)))
                .isPresent();
        finishWork();

        assertThat(http.get("/queues?limit=1000&lifecycleState=DELETED").texts("/items", "id"))
                .contains(queue);
        assertThat(server.bean(QueueService.class).find(Ocid.queue(queue).key(Tenancies.DEFAULT_ACCOUNT)))
                .isEmpty();
        assertThat(http.get("/consumerGroups/" + queue).at("/lifecycleState").stringValue())
                .isEqualTo("DELETED");
    }

    @Test
    void thePrimaryConsumerGroupIsInTheCreatingStateUntilItsQueueIsCreated() {
        String queue = resource(http.post(
                        "/queues",
                        "{\"displayName\":\"q\",\"compartmentId\":\"c\","
                                + "\"capabilities\":[{\"type\":\"CONSUMER_GROUPS\"}]}")
                .accepted());
        String path = "/consumerGroups/" + queue;

        assertThat(http.get(path).at("/lifecycleState").stringValue()).isEqualTo("CREATING");
        http.put(path, "{\"isEnabled\":false}").refused(409, "IncorrectState");
        createGroup(queue, "g").refused(409, "IncorrectState");
        finishWork();
        assertThat(http.get(path).at("/lifecycleState").stringValue()).isEqualTo("ACTIVE");
    }

    @Test
    void aQueueShowsThatAPurgeIsInProgress() {
        String queue = queue();
        String path = "/queues/" + queue;
        http.post(path + "/actions/purge", "{\"purgeType\":\"BOTH\",\"consumerGroupId\":\"all\"}")
                .accepted();

        assertThat(http.get(path).at("/lifecycleState").stringValue()).isEqualTo("UPDATING");
        assertThat(http.get(path).at("/lifecycleDetails").stringValue()).contains("purged");
        assertThat(http.get("/queues?id=" + queue)
                        .at("/items/0/lifecycleDetails")
                        .stringValue())
                .contains("purged");
        http.post(path + "/actions/purge", "{\"purgeType\":\"BOTH\"}").refused(409, "IncorrectState");
        finishWork();
        assertThat(http.get(path).at("/lifecycleDetails").isMissingNode()).isTrue();
    }

    @Test
    void workRequestLogsGrowAsTheWorkProgresses() {
        String work = createGroup(queue(), "g").accepted();
        String logs = "/workRequests/" + work + "/logs";
        assertThat(http.get(logs).items()).hasSize(1);
        assertThat(work(work).at("/percentComplete").doubleValue()).isZero();
        server.bean(ClockRegistry.class).advance(Tenancies.DEFAULT_ACCOUNT, WORK.dividedBy(2));
        assertThat(work(work).at("/percentComplete").doubleValue()).isBetween(50.0, 51.0);
        finishWork();

        Answer first = http.get(logs + "?limit=1").ok();
        assertThat(first.items()).hasSize(1);
        Answer second = http.get(logs + "?limit=1&page=" + first.header("opc-next-page"))
                .ok();
        assertThat(second.at("/items/0/message").stringValue()).isEqualTo("successfully created ConsumerGroup");
        assertThat(second.has("opc-next-page")).isFalse();
    }

    private static void assertState(String path, String state, Set<String> etags) {
        Answer answer = http.get(path).ok();
        assertThat(answer.at("/lifecycleState").stringValue()).isEqualTo(state);
        etags.add(answer.header("etag"));
    }

    private static void finishWork() {
        server.bean(ClockRegistry.class).advance(Tenancies.DEFAULT_ACCOUNT, WORK);
    }

    private static JsonNode work(String id) {
        return http.get("/workRequests/" + id).ok().json();
    }

    private static String queue() {
        String queue = resource(http.post(
                        "/queues",
                        "{\"displayName\":\"q\",\"compartmentId\":\"c\","
                                + "\"capabilities\":[{\"type\":\"CONSUMER_GROUPS\"}]}")
                .accepted());
        finishWork();
        return queue;
    }

    private static Answer createGroup(String queue, String name) {
        return http.post("/consumerGroups", "{\"displayName\":\"" + name + "\",\"queueId\":\"" + queue + "\"}");
    }

    private static String resource(String work) {
        return work(work).at("/resources/0/identifier").stringValue();
    }
}
