package dev.polyqueue.platform.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.platform.settings.BadSetting;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The names by which browsers may reach the server. */
class AllowedHostsIT {

    private final AllowedHosts hosts = new AllowedHosts(List.of("Queues.example", "*.team.example"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost:9324",
                "app.localhost",
                "127.0.0.1:9324",
                "203.0.113.7",
                "[2001:db8::1]:9324",
                "polyqueue:9324",
                "host.docker.internal:9324",
                "polyqueue.default.svc.cluster.local",
                "queues.example:443",
                "QUEUES.example.",
                "a.b.team.example"
            })
    void namesThatNobodyElseCanOwnAndThoseOfTheSettingsAreAllowed(String host) {
        assertThat(hosts.allow(host)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "elsewhere.example:9324",
                "a.queues.example",
                "team.example",
                "localhost.elsewhere.example",
                "127.0.0.1.elsewhere.example",
                "queues.example.elsewhere.example"
            })
    void otherNamesAreNot(String host) {
        assertThat(hosts.allow(host)).isFalse();
        assertThat(new AllowedHosts(List.of("*")).allow(host)).isTrue();
    }

    @Test
    void anEntryWithAPortIsRefused() {
        assertThatThrownBy(() -> new AllowedHosts(List.of("queues.example:443")))
                .isInstanceOf(BadSetting.class)
                .hasMessageContaining("without a port, but contains \"queues.example:443\"");
    }

    /** A page cannot remove this header, and its browser sends no others that differ from those of programs. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/console/",
                "/_polyqueue/queues",
                "/_polyqueue/events",
                "/actuator/prometheus",
                "/?Action=ListQueues",
                "/queues/a/messages",
                "/20210201/queues?compartmentId=c"
            })
    void aBrowserCannotReadAnythingUnderAForeignName(String path) throws Exception {
        HttpResponse<String> refused = get(path, "Host", "elsewhere.example", "Accept-Language", "en");

        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(get(path, "Host", "elsewhere.example").statusCode())
                .as("for a program")
                .isNotEqualTo(403);
        assertThat(get(path, "Accept-Language", "en").statusCode())
                .as("at localhost")
                .isNotEqualTo(403);
    }

    private static HttpResponse<String> get(String path, String... headers) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(TestServer.shared().url() + path))
                .headers(headers)
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    }
}
