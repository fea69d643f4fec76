package dev.polyqueue.api.oci.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.oracle.bmc.auth.SimpleAuthenticationDetailsProvider;
import com.oracle.bmc.auth.StringPrivateKeySupplier;
import com.oracle.bmc.http.signing.DefaultRequestSigner;
import com.oracle.bmc.model.BmcException;
import com.oracle.bmc.queue.QueueAdminClient;
import com.oracle.bmc.queue.requests.ListQueuesRequest;
import dev.polyqueue.api.oci.conformance.RawOci.Answer;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A server that knows the public keys of its callers. */
@Contract(
        value = {"1.5", "5.1"},
        evidence = Evidence.OBSERVED)
class SignedRequestsIT {

    private static final String CREATE = "{\"displayName\":\"q\",\"compartmentId\":\"c\"}";

    private static TestServer server;
    private static Oci oci;

    @BeforeAll
    static void start() {
        server = SharedServer.SIGNED.get();
        oci = Oci.on(server);
        oci.pass(Duration.ofHours(1)); // must not matter: signed dates are in real time
    }

    @Test
    void requestsSignedByTheSdkWithAKnownKeyAreAccepted() {
        TestQueue queue = oci.queue();
        queue.put("héllo");
        assertThat(queue.contents()).containsExactly("héllo");
    }

    @Test
    @Contract(
            value = {"1.5", "5.1", "5.2"},
            evidence = Evidence.DOCUMENTED)
    void anUnknownKeyIdIsRefused() {
        SimpleAuthenticationDetailsProvider stranger = SimpleAuthenticationDetailsProvider.builder()
                .tenantId("ocid1.tenancy.oc1..tests")
                .userId("ocid1.user.oc1..stranger")
                .fingerprint("00:00")
                .privateKeySupplier(new StringPrivateKeySupplier(Clients.KEY))
                .build();
        try (QueueAdminClient admin = Clients.admin(server.url(), stranger)) {
            BmcException refused = catchThrowableOfType(
                    BmcException.class,
                    () -> admin.listQueues(
                            ListQueuesRequest.builder().compartmentId("c").build()));
            assertThat(refused.getStatusCode()).isEqualTo(401);
            assertThat(refused.getServiceCode()).isEqualTo("NotAuthenticated");
            assertThat(refused.getMessage()).contains("stranger");
        }
    }

    @Test
    @Contract(
            value = {"1.5", "5.1", "5.2"},
            evidence = Evidence.DOCUMENTED)
    void aRequestWithoutASignatureIsRefused() {
        oci.http().get("/queues?compartmentId=c").refused(401, "NotAuthenticated");
        oci.http().post("/queues", CREATE).refused(401, "NotAuthenticated");
        oci.http().get("/no/such/path").refused(401, "NotAuthenticated");
    }

    @Test
    void requestsChangedAfterSigningAreRefusedWithTheReason() {
        assertThat(sendSignedAsCreate(CREATE, "/queues").status()).isEqualTo(202);

        Answer body = sendSignedAsCreate(CREATE.replace("\"q\"", "\"r\""), "/queues");
        body.refused(401, "NotAuthenticated");
        assertThat(body.json().get("message").stringValue()).contains("x-content-sha256");

        Answer target = sendSignedAsCreate(CREATE, "/queues?more=1");
        target.refused(401, "NotAuthenticated");
        assertThat(target.json().get("message").stringValue()).containsIgnoringCase("signature");
    }

    /** Sends a body to a path, but with the SDK's signature of {@code POST /queues} with {@link #CREATE}. */
    private static Answer sendSignedAsCreate(String body, String path) {
        Map<String, List<String>> sent =
                Map.of("content-type", List.of("application/json"), "content-length", List.of(CREATE.length() + ""));
        Map<String, String> signed = DefaultRequestSigner.createRequestSigner(Clients.caller())
                .signRequest(URI.create(server.url() + RawOci.VERSION + "/queues"), "POST", sent, CREATE);
        HttpRequest.Builder request = oci.http().request(path).POST(BodyPublishers.ofString(body));
        request.header("content-type", "application/json");
        signed.forEach((name, value) -> {
            if (List.of("date", "x-content-sha256", "authorization").contains(name.toLowerCase())) {
                request.header(name, value);
            }
        });
        return oci.http().send(request);
    }
}
