package dev.polyqueue.api.oci.workrequest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.api.oci.conformance.RawOci.Answer;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.workrequest.WorkRequest;
import dev.polyqueue.engine.workrequest.WorkRequestService;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Retry tokens in difficult cases: concurrent, interrupted and refused requests. */
@Contract(value = "5.3", evidence = Evidence.ASSUMED)
class CreationIT {

    private final TestServer server = TestServer.shared();
    private final WorkRequestService works = server.bean(WorkRequestService.class);
    private final QueueService queues = server.bean(QueueService.class);
    private final RawOci http = new RawOci(server.url());
    private final String token = UUID.randomUUID().toString();
    private final String compartment = "compartment-of-" + token;

    @Test
    void concurrentRequestsWithOneRetryTokenCreateOneQueue() {
        List<CompletableFuture<Answer>> answers = concurrently(8, () -> createQueue("same"));

        assertThat(answers.stream().map(answer -> answer.join().accepted()).distinct())
                .hasSize(1);
        assertThat(http.get("/queues?compartmentId=" + compartment).items()).hasSize(1);
        assertThat(http.get("/workRequests?compartmentId=" + compartment).items())
                .hasSize(1);
    }

    @Test
    void concurrentRequestsWithOneRetryTokenCreateOneConsumerGroup() {
        String queue = queueWithGroups();

        List<CompletableFuture<Answer>> answers = concurrently(8, () -> createGroup(queue, "same", token));

        assertThat(answers.stream().map(answer -> answer.join().accepted()).distinct())
                .hasSize(1);
        assertThat(http.get("/consumerGroups?queueId=" + queue).items()).hasSize(2);
    }

    @Test
    void onlyOneOfSeveralConcurrentRequestsForTheSameGroupNameSucceeds() {
        String queue = queueWithGroups();

        List<CompletableFuture<Answer>> answers = concurrently(
                8, () -> createGroup(queue, "same", UUID.randomUUID().toString()));

        List<Answer> all = answers.stream().map(CompletableFuture::join).toList();
        assertThat(all).filteredOn(answer -> answer.status() == 202).hasSize(1);
        all.stream().filter(answer -> answer.status() != 202).forEach(answer -> answer.refused(409, "Conflict"));
        assertThat(http.get("/consumerGroups?queueId=" + queue).items()).hasSize(2);
    }

    @Test
    void aRetryCompletesAnInterruptedQueueCreation() {
        String id = resource(createQueue("half").accepted());
        WorkRequest request =
                works.find(Provider.OCI, createQueue("half").accepted()).orElseThrow();
        queues.delete(Ocid.queue(id).key(Tenancies.DEFAULT_ACCOUNT)); // as if the server had stopped before creating it
        assertThat(http.get("/queues/" + id).status()).isEqualTo(404);

        assertThat(createQueue("half").accepted()).isEqualTo(request.id());

        assertThat(http.get("/queues/" + id).ok().at("/displayName").stringValue())
                .isEqualTo("half");
    }

    @Test
    void refusedGroupCreationsLeaveNoWorkRequestAndKeepTheRetryTokenUsable() {
        String queue = queueWithGroups();
        String taken = resource(
                createGroup(queue, "name", UUID.randomUUID().toString()).accepted());
        int before =
                http.get("/workRequests?compartmentId=" + compartment).items().size();

        createGroup(queue, "NAME", token).refused(409, "Conflict");
        assertThat(http.get("/workRequests?compartmentId=" + compartment).items())
                .hasSize(before);

        http.delete("/consumerGroups/" + taken).accepted();
        createGroup(queue, "NAME", token).accepted();
    }

    @Test
    @Contract(value = "5.3", evidence = Evidence.DOCUMENTED)
    void theRetryTokenOfADeletedConsumerGroupIsRefused() {
        String queue = queueWithGroups();
        String group = resource(createGroup(queue, "name", token).accepted());
        http.delete("/consumerGroups/" + group).accepted();

        createGroup(queue, "name", token).refused(409, "InvalidatedRetryToken");
    }

    @Test
    @Contract(value = "5.3", evidence = Evidence.DOCUMENTED)
    void theRetryTokenOfAConsumerGroupIsRefusedAfterItsQueueIsDeleted() {
        String queue = queueWithGroups();
        createGroup(queue, "name", token).accepted();
        http.delete("/queues/" + queue).accepted();

        createGroup(queue, "name", token).refused(409, "InvalidatedRetryToken");
    }

    @Test
    void queuesAndConsumerGroupsDoNotShareRetryTokens() {
        String queue = queueWithGroups();
        String group = createGroup(queue, "name", token).accepted();

        assertThat(createQueue("name").accepted()).isNotEqualTo(group);
        assertThat(createGroup(queue, "name", token).accepted()).isEqualTo(group);
    }

    private static List<CompletableFuture<Answer>> concurrently(int times, Supplier<Answer> call) {
        return Stream.generate(() -> Background.call(call)).limit(times).toList();
    }

    private String queueWithGroups() {
        return resource(http.post(
                        "/queues",
                        "{\"displayName\":\"q\",\"compartmentId\":\"" + compartment
                                + "\",\"capabilities\":[{\"type\":\"CONSUMER_GROUPS\"}]}")
                .accepted());
    }

    private Answer createQueue(String name) {
        return post("/queues", token, "{\"displayName\":\"" + name + "\",\"compartmentId\":\"" + compartment + "\"}");
    }

    private Answer createGroup(String queue, String name, String with) {
        return post("/consumerGroups", with, "{\"displayName\":\"" + name + "\",\"queueId\":\"" + queue + "\"}");
    }

    private Answer post(String path, String with, String body) {
        return http.send(http.request(path)
                .header("Content-Type", "application/json")
                .header("opc-retry-token", with)
                .POST(BodyPublishers.ofString(body)));
    }

    private String resource(String work) {
        return http.get("/workRequests/" + work)
                .ok()
                .at("/resources/0/identifier")
                .stringValue();
    }
}
