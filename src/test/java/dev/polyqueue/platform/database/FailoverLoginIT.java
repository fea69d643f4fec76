package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TcpProxy;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logins with a URL that lists several hosts. */
@Slow
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
class FailoverLoginIT {

    private static final TestDatabase DATABASE = TestPostgres.newDatabase();

    @Test
    void aHostThatDropsPacketsLeavesTheNextOneTimeForItsHandshake() throws Exception {
        try (DroppingHost dead = new DroppingHost();
                DroppingHost distant = new DroppingHost()) {
            Database database = hosts("connectTimeout=4", dead.port(), distant.port());
            FutureTask<Connection> login = new FutureTask<>(database::connect);
            Thread.startVirtualThread(login);

            await().until(() -> login.isDone() || distant.hasWaitingClient());
            distant.relayTo(DATABASE);

            try (Connection connection = login.get()) {
                assertThat(connection.getCatalog()).isEqualTo(DATABASE.name());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"sslmode=prefer, 30", "sslmode=disable&socketTimeout=600, 600"})
    void aHostThatSaysNothingIsPassedOverAndStatementsKeepTheirTimeout(String parameters, int seconds)
            throws Exception {
        try (ServerSocketChannel frozen = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
                TcpProxy standby = TcpProxy.to(DATABASE)) {
            Database database =
                    hosts("connectTimeout=3&" + parameters, frozen.socket().getLocalPort(), standby.port());

            try (Connection connection = database.connect()) {
                assertThat(connection.getCatalog()).isEqualTo(DATABASE.name());
                assertThat(connection.getNetworkTimeout()).isEqualTo(seconds * 1000);
            }
            frozen.configureBlocking(false);
            frozen.accept().close();
            assertThat(frozen.accept()).as("a second attempt").isNull();
        }
    }

    @Test
    void aStatementMayOutlastTheHostsTimeAndStillBeCanceled() throws SQLException {
        try (TcpProxy primary = TcpProxy.to(DATABASE);
                Connection connection = hosts("connectTimeout=3", primary.port(), primary.port())
                        .connect();
                Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(4);

            assertThatThrownBy(() -> statement.execute("SELECT pg_sleep(20)"))
                    .hasMessageContaining("canceling statement due to user request");
        }
    }

    @Test
    void ifNoHostAnswersTheDatabaseIsUnreachable() throws Exception {
        try (TcpProxy frozen = TcpProxy.to(DATABASE);
                DroppingHost dead = new DroppingHost()) {
            frozen.silenceAll();

            assertThatThrownBy(hosts("connectTimeout=1", frozen.port(), dead.port())::connect)
                    .hasMessage("The connection attempt failed.")
                    .satisfies(failure -> assertThat(Outage.of(failure)).isEqualTo(Outage.UNREACHABLE));
        }
    }

    @Test
    void theOnlyHostMayAnswerMoreSlowlyThanTheConnectTimeout() throws SQLException {
        try (TcpProxy busy = TcpProxy.to(DATABASE)) {
            busy.delayResponses(Duration.ofMillis(1500));
            var unused = busy.whenSent("SCRAM").thenRun(() -> busy.delayResponses(Duration.ZERO));

            try (Connection connection =
                    hosts("connectTimeout=1&sslmode=disable", busy.port()).connect()) {
                assertThat(connection.getCatalog()).isEqualTo(DATABASE.name());
            }
        }
    }

    @Test
    void driverPropertiesReplaceTheDefaultsButNotTheLimitsOfTheStart() throws SQLException {
        Database database = new Database(DATABASE.url(), DATABASE.user(), DATABASE.password())
                .withProperties(Map.of("ApplicationName", "shop", "socketTimeout", "0"));

        try (Connection connection = database.connect()) {
            assertThat(connection.getClientInfo("ApplicationName")).isEqualTo("shop");
            assertThat(connection.getNetworkTimeout()).isEqualTo(30_000);
        }
    }

    private static Database hosts(String parameters, int... ports) {
        String hosts =
                Arrays.stream(ports).mapToObj(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        return new Database(
                "jdbc:postgresql://%s/%s?targetServerType=primary&%s".formatted(hosts, DATABASE.name(), parameters),
                DATABASE.user(),
                DATABASE.password());
    }
}
