package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.platform.database.DroppingHost;
import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * A failover URL's first host drops packets from the start, and its second one freezes under the running server.
 * {@code FailoverLoginIT} has the details.
 */
@Extended
@EnabledOnOs(OS.LINUX)
class SilentFirstHostIT {

    @Test
    void theServerStartsAndRecoversAlthoughEachConnectionTriesThoseHostsFirst() throws IOException {
        TestDatabase database = TestPostgres.newDatabase();
        try (DroppingHost first = new DroppingHost();
                TcpProxy second = TcpProxy.to(database)) {
            String url =
                    database.url().replace("//", "//127.0.0.1:" + first.port() + ",127.0.0.1:" + second.port() + ",");
            TestDatabase all = Sql.withParameter(
                    new TestDatabase(database.name(), url, database.user(), database.password()),
                    "targetServerType=primary&hostRecheckSeconds=0&connectTimeout=2");
            try (TestServer server = TestServer.on(all, "polyqueue.database.timeout=2s");
                    SqsClient sqs = Clients.sqs(server.url())) {
                String queueUrl =
                        await().ignoreExceptions().until(() -> Clients.createQueue(sqs, "orders"), created -> true);

                second.silenceAll();

                await("a send")
                        .ignoreExceptions()
                        .untilAsserted(() ->
                                sqs.sendMessage(send -> send.queueUrl(queueUrl).messageBody("after")));
                assertThat(database.jdbc().queryForList("SELECT body FROM message", String.class))
                        .contains("after");
                second.resume();
            }
        }
    }
}
