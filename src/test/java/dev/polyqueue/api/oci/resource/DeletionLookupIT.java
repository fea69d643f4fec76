package dev.polyqueue.api.oci.resource;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.api.oci.conformance.RawOci.Answer;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A read of one queue or its consumer groups loads no other queue's deletions. */
@UsesExclusiveServer
class DeletionLookupIT {

    private static final String NOT_FOUND = "NotAuthorizedOrNotFound";
    private static final int OTHER_DELETIONS = 3;

    private static RawOci http;
    private static Statistics hibernate;
    private static String liveQueue;
    private static String deletedGroup;
    private static String deletedQueue;
    private static String groupOfDeletedQueue;

    @BeforeAll
    static void deleteQueuesAndGroups() {
        TestServer server = SharedServer.EXCLUSIVE.get();
        http = new RawOci(server.url());
        liveQueue = createQueue();
        deletedGroup = createGroup(liveQueue);
        http.delete("/consumerGroups/" + deletedGroup).accepted();
        deletedQueue = createQueue();
        groupOfDeletedQueue = createGroup(deletedQueue);
        http.delete("/queues/" + deletedQueue).accepted();
        for (int i = 0; i < OTHER_DELETIONS; i++) {
            http.delete("/queues/" + createQueue()).accepted();
        }
        hibernate = server.bean(EntityManagerFactory.class)
                .unwrap(SessionFactory.class)
                .getStatistics();
        hibernate.setStatisticsEnabled(true);
    }

    @AfterAll
    static void stopCounting() {
        hibernate.setStatisticsEnabled(false);
    }

    @Test
    void aGetOfADeletedResourceLoadsOnlyItsOwnDeletion() {
        for (String path : List.of(
                "/queues/" + deletedQueue,
                "/consumerGroups/" + deletedQueue, // the primary group
                "/consumerGroups/" + groupOfDeletedQueue,
                "/consumerGroups/" + deletedGroup)) {
            Answer answer = getLoadingAtMost(1, path);

            assertThat(path).endsWith("/" + answer.at("/id").stringValue());
            assertThat(answer.at("/lifecycleState").stringValue()).isEqualTo("DELETED");
        }
    }

    @Test
    void aListByIdLoadsOnlyThatResourcesDeletion() {
        assertThat(states(1, "/queues?id=" + deletedQueue)).containsExactly("DELETED");
        assertThat(states(1, "/consumerGroups?id=" + deletedQueue)).containsExactly("DELETED");
        assertThat(states(1, "/consumerGroups?id=" + deletedGroup)).containsExactly("DELETED");
    }

    @Test
    void aListOfOneQueuesGroupsLoadsOnlyThatQueuesDeletions() {
        assertThat(states(1, "/consumerGroups?queueId=" + liveQueue)).containsExactlyInAnyOrder("ACTIVE", "DELETED");
        // One deletion, which is read for the queue and again for its groups
        assertThat(states(2, "/consumerGroups?queueId=" + deletedQueue)).containsExactly("DELETED", "DELETED");
    }

    @Test
    void aMissingOrMalformedIdLoadsNoDeletion() {
        Ocid queue = Ocid.queue(deletedQueue);
        String start = deletedQueue.replace(queue.unique(), "");
        for (String id : List.of(
                Ocid.random(Ocid.QUEUE, queue.region()).toString(),
                Ocid.random(Ocid.CONSUMER_GROUP, queue.region()).toString(),
                "x",
                "%25",
                start,
                start + queue.queuePrefix(),
                start + "_".repeat(queue.unique().length()),
                start + "%25".repeat(queue.unique().length()),
                deletedQueue + Ocid.DEAD_LETTERS)) {
            getLoadingAtMost(0, "/queues/" + id).refused(404, NOT_FOUND);
            getLoadingAtMost(0, "/consumerGroups/" + id).refused(404, NOT_FOUND);
            getLoadingAtMost(0, "/consumerGroups?queueId=" + id).refused(404, NOT_FOUND);
            assertThat(states(0, "/queues?id=" + id)).isEmpty();
            assertThat(states(0, "/consumerGroups?id=" + id)).isEmpty();
        }
    }

    @Test
    void aListWithAnEmptyIdShowsEveryDeletion() {
        assertThat(http.get("/queues?id=&lifecycleState=DELETED").items()).hasSize(1 + OTHER_DELETIONS);
        assertThat(http.get("/consumerGroups?id=&queueId=&lifecycleState=DELETED")
                        .texts("/items", "id"))
                .contains(deletedGroup, deletedQueue, groupOfDeletedQueue);
    }

    private static List<String> states(int maxDeletions, String path) {
        return getLoadingAtMost(maxDeletions, path).texts("/items", "lifecycleState");
    }

    private static Answer getLoadingAtMost(int deletions, String path) {
        hibernate.clear();
        Answer answer = http.get(path);
        assertThat(hibernate
                        .getEntityStatistics("dev.polyqueue.engine.workrequest.WorkRequestEntity")
                        .getLoadCount())
                .as("work requests loaded by %s", path)
                .isLessThanOrEqualTo(deletions);
        return answer;
    }

    private static String createQueue() {
        return resource(http.post("/queues", """
                {"displayName": "q", "compartmentId": "c", "capabilities": [{"type": "CONSUMER_GROUPS"}]}"""));
    }

    private static String createGroup(String queue) {
        return resource(http.post("/consumerGroups", "{\"displayName\":\"g\",\"queueId\":\"" + queue + "\"}"));
    }

    private static String resource(Answer creation) {
        return http.get("/workRequests/" + creation.accepted())
                .at("/resources/0/identifier")
                .stringValue();
    }
}
