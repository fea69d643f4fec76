package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import software.amazon.awssdk.services.sqs.SqsClient;

/** A failover URL whose first host never answers. Linux ignores connections to a port whose backlog is full. */
@Slow
@EnabledOnOs(OS.LINUX)
class SilentFirstHostIT {

    @Test
    @SuppressWarnings("try") // the two connections only fill the backlog
    void theServerStartsAlthoughEachConnectionTriesThatHostFirst() throws IOException {
        TestDatabase database = TestPostgres.newDatabase();
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket silent = new ServerSocket(0, 1, loopback);
                Socket first = new Socket(loopback, silent.getLocalPort());
                Socket second = new Socket(loopback, silent.getLocalPort())) {
            String url = database.url().replace("//", "//127.0.0.1:" + silent.getLocalPort() + ",")
                    + (database.url().contains("?") ? "&" : "?") + "targetServerType=primary&hostRecheckSeconds=0";

            try (TestServer server = TestServer.on(
                            new TestDatabase(database.name(), url, database.user(), database.password()));
                    SqsClient sqs = Clients.sqs(server.url())) {
                assertThat(Clients.createQueue(sqs, "orders")).endsWith("/orders");
            }
        }
    }
}
