package dev.polyqueue.resilience;

import static java.net.http.HttpRequest.BodyPublishers.ofString;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.mns.conformance.RawMns;
import dev.polyqueue.api.oci.conformance.RawOci;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Patience;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import software.amazon.awssdk.services.sqs.SqsClient;

/** What becomes of the requests that are still open when the grace period after SIGTERM ends. */
@Extended
@DisabledOnOs(OS.WINDOWS) // which has no SIGTERM
class ShutdownIT {

    /** Tomcat closes some connections before the server can respond, so one request of a kind would prove little. */
    private static final int COPIES = 8;

    private static final String CLOSED = "closed";
    private static final String COMPARTMENT = "ocid1.compartment.oc1..test";

    private final List<CompletableFuture<String>> outcomes = new ArrayList<>();

    @Test
    void aRequestThatIsCutOffGetsNeitherAClientErrorNorASuccess() {
        TestDatabase database = TestPostgres.newDatabase();
        Map<String, String> patient = Map.of("POLYQUEUE_DATABASE_TIMEOUT", "3m", "POLYQUEUE_TEST_TOOLS", "true");
        try (ServerProcess server = ServerProcess.start(database, patient, "-Xmx2g")) { // room for all exports
            List<HttpRequest.Builder> waiting = requestsThatNeedTheDatabase(server.url());
            try (HeldLock lock = new HeldLock(database, "LOCK TABLE queue, delivery")) {
                for (int copy = 0; copy < COPIES; copy++) {
                    waiting.forEach(this::send);
                    sendIncompleteBody(server.url());
                    streamEvents(server.url());
                }
                lock.awaitWaiter();

                CompletableFuture<Void> stopped = Background.run(server::stop);

                assertThat(outcomes)
                        .extracting(CompletableFuture::join)
                        .allMatch(outcome -> outcome.endsWith(": " + CLOSED) || outcome.endsWith(": 503"));
                lock.commit();
                stopped.join();
            }
            assertThat(server.awaitExit()).isEqualTo(143);
        }
    }

    /** Creates a queue in each API, and returns a send to each, a pooled list, a console list and an export. */
    private static List<HttpRequest.Builder> requestsThatNeedTheDatabase(String url) {
        RawOci oci = new RawOci(url);
        oci.post("/queues", "{\"displayName\":\"expenses\",\"compartmentId\":\"" + COMPARTMENT + "\"}")
                .accepted();
        String list = "/queues?compartmentId=" + COMPARTMENT;
        String ocid = await().until(
                        () -> oci.get(list + "&lifecycleState=ACTIVE").texts("/items", "id"), ids -> !ids.isEmpty())
                .get(0);
        RawMns mns = new RawMns(url);
        mns.put("/queues/mails", "").is(201);
        String queueUrl;
        try (SqsClient sqs = Clients.sqs(url)) {
            queueUrl = Clients.createQueue(sqs, "orders");
        }
        List<HttpRequest.Builder> requests = List.of(
                Http.request(queueUrl)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(ofString("Action=SendMessage&MessageBody=a")),
                oci.request("/queues/" + ocid + "/messages")
                        .header("Content-Type", "application/json")
                        .POST(ofString("{\"messages\":[{\"content\":\"a\"}]}")),
                mns.request("/queues/mails/messages")
                        .POST(ofString(
                                "<Message xmlns=\"" + RawMns.NAMESPACE + "\"><MessageBody>a</MessageBody></Message>")),
                oci.request(list),
                Http.request(url + "/_polyqueue/queues/orders/messages"),
                Http.request(url + "/_polyqueue/queues/orders/export"));
        assertThat(requests)
                .allSatisfy(
                        request -> assertThat(Http.send(request).statusCode()).isBetween(200, 201));
        return requests;
    }

    private void send(HttpRequest.Builder request) {
        outcomes.add(Http.sendAsync(request)
                .handle((response, failure) ->
                        request.build() + ": " + (failure == null ? response.statusCode() : CLOSED)));
    }

    private void sendIncompleteBody(String url) {
        RawConnection connection = new RawConnection(url);
        String request = RawConnection.request("ListQueues", "{}");
        connection.send(request.substring(0, request.length() - 1));
        outcomes.add(Background.call(() -> {
            try (connection) {
                return "incomplete body: "
                        + await().atMost(Patience.TIMEOUT)
                                .until(connection::read, Objects::nonNull)
                                .status();
            } catch (UncheckedIOException closed) {
                return "incomplete body: " + CLOSED;
            }
        }));
    }

    /** The status of a stream has already been sent, so only a missing last chunk can show that it is incomplete. */
    private void streamEvents(String url) {
        HttpResponse<InputStream> stream = Http.send(
                Http.request(url + "/_polyqueue/events")
                        .header("Accept", "text/event-stream")
                        .build(),
                BodyHandlers.ofInputStream());
        assertThat(stream.statusCode()).isEqualTo(200);
        outcomes.add(Background.call(() -> "stream: "
                + (catchThrowableOfType(IOException.class, stream.body()::readAllBytes) == null
                        ? "complete"
                        : CLOSED)));
    }
}
