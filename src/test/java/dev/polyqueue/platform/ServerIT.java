package dev.polyqueue.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerIT {

    @ParameterizedTest
    @ValueSource(strings = {"/actuator/health/readiness", "/actuator/health/liveness", "/actuator/health"})
    void theHealthEndpointsReportUp(String path) {
        HttpResponse<String> answer = Http.get(TestServer.shared().url() + path);
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).contains("\"status\":\"UP\"");
    }

    @Test
    void theRootUrlRedirectsToTheConsole() {
        HttpResponse<String> answer = Http.get(TestServer.shared().url());
        assertThat(answer.statusCode()).isEqualTo(302);
        assertThat(answer.headers().firstValue("Location"))
                .hasValueSatisfying(page -> assertThat(page).endsWith("/console/"));
    }

    /**
     * On Linux, every address in 127/8 belongs to this machine, so a server that ignored the setting would accept
     * 127.0.0.1.
     */
    @Test
    @EnabledOnOs(OS.LINUX)
    @Slow
    void theServerListensOnlyOnTheConfiguredAddress() throws Exception {
        try (TestServer server = TestServer.start("server.address=127.0.0.2")) {
            try (Socket there = new Socket("127.0.0.2", server.port())) {
                assertThat(there.isConnected()).isTrue();
            }
            assertThatThrownBy(() -> new Socket("127.0.0.1", server.port()).close())
                    .isInstanceOf(ConnectException.class);
        }
    }

    /** Clients take either address for localhost. 127.0.0.2 stands for the machine's other addresses. */
    @Test
    @EnabledOnOs(OS.LINUX)
    @Slow
    void withoutKeysTheServerListensOnlyOnLocalhostAddresses() throws Exception {
        int port = TestServer.shared().port();

        new Socket("127.0.0.1", port).close();
        if (NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null) {
            new Socket("::1", port).close();
        }
        assertThatThrownBy(() -> new Socket("127.0.0.2", port).close()).isInstanceOf(ConnectException.class);
    }

    @Test
    void testServersUseALocalDatabase() {
        assertThat(TestServer.shared().database().url()).startsWith("jdbc:postgresql://127.0.0.1:");
    }
}
