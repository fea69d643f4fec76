package dev.polyqueue.api.oci.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.oci.conformance.RawOci.Answer;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.net.http.HttpRequest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A server behind a proxy, and one with a configured public URL. */
@Contract(
        value = {"1.2", "2.7", "8.4"},
        evidence = Evidence.ASSUMED)
class SettingsIT {

    private static TestServer proxied;
    private static TestServer named;

    @BeforeAll
    static void start() {
        proxied = SharedServer.LIMITED.get();
        named = SharedServer.STRICT.get();
    }

    @Test
    void ocidsContainTheConfiguredRegion() {
        assertThat(create(proxied)).startsWith("ocid1.queue.oc1.sa-saopaulo-1.");
    }

    @Test
    void theConfiguredPublicBaseUrlIsTheMessagesEndpoint() {
        Answer queue = forwarded(named, create(named));

        assertThat(queue.at("/messagesEndpoint").stringValue()).isEqualTo("https://queues.example/oci");
    }

    @Test
    void forwardedHeadersAreUsedOnlyIfConfigured() {
        assertThat(forwarded(proxied, create(proxied)).at("/messagesEndpoint").stringValue())
                .isEqualTo("https://proxy.example:8443/queues");
        TestServer shared = TestServer.shared();
        assertThat(forwarded(shared, create(shared)).at("/messagesEndpoint").stringValue())
                .isEqualTo(shared.url());
    }

    private static String create(TestServer server) {
        RawOci http = new RawOci(server.url());
        String work = http.post("/queues", "{\"displayName\":\"q\",\"compartmentId\":\"c\"}")
                .accepted();
        return http.get("/workRequests/" + work).at("/resources/0/identifier").stringValue();
    }

    private static Answer forwarded(TestServer server, String id) {
        RawOci http = new RawOci(server.url());
        HttpRequest.Builder request = http.request("/queues/" + id)
                .header("X-Forwarded-Proto", "https")
                .header("X-Forwarded-Host", "proxy.example")
                .header("X-Forwarded-Port", "8443")
                .header("X-Forwarded-Prefix", "/queues");
        return http.send(request).ok();
    }
}
