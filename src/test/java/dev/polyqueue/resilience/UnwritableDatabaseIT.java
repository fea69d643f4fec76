package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.SmallDisk;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.TestPostgres;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.SqsException;

/**
 * A database that responds but stores nothing: the log says why, and the server recovers by itself.
 */
@Order(1)
@Extended
class UnwritableDatabaseIT {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String BODY = "x".repeat(100_000);

    private static final TestDatabase DATABASE = TestPostgres.newDatabase();
    private static final TestDatabase ANOTHER = TestPostgres.newDatabase();

    private static SmallDisk disk;

    private static boolean hasOwnDisk;
    private static ServerProcess server;
    private static SqsClient sqs;

    /** Where the output of the current test begins. */
    private int outputBefore;

    private String queueUrl;

    /** Gives the database a small disk of its own, which requires root rights. */
    @BeforeAll
    static void start() throws Exception {
        disk = Files.isDirectory(dataDirectory()) ? SmallDisk.mount(64).orElse(null) : null;
        hasOwnDisk = disk != null;
        if (hasOwnDisk) {
            moveDatabaseToDisk();
        }
        server = ServerProcess.start(DATABASE);
        sqs = Clients.sqs(server.url());
    }

    @AfterAll
    static void stop() throws Exception {
        sqs.close();
        server.close();
        if (hasOwnDisk) {
            execute(ANOTHER, "DROP DATABASE " + DATABASE.name() + " WITH (FORCE)");
            execute(ANOTHER, "DROP TABLESPACE " + DATABASE.name());
            disk.close();
        }
    }

    @BeforeEach
    void send(TestInfo test) {
        outputBefore = server.output().length();
        queueUrl = Clients.createQueue(sqs, test.getTestMethod().orElseThrow().getName());
        sqs.sendMessage(send -> send.queueUrl(queueUrl).messageBody("before"));
    }

    /** Without root rights, a trigger reports a full disk instead of a real one. */
    @Test
    void sendsFailOnAFullDiskUntilThereIsSpaceAgain() throws Exception {
        try (SnsClient sns = Clients.sns(server.url())) {
            String topic = sns.createTopic(create -> create.name("deleted")).topicArn();
            sns.publish(publish -> publish.topicArn(topic).message("a"));
            assertThat(metrics()).contains("topic=\"deleted\"");
            sns.deleteTopic(delete -> delete.topicArn(topic));
        }
        Path filler = hasOwnDisk ? disk.path().resolve("filler") : null;
        if (hasOwnDisk) {
            run("dd", "if=/dev/zero", "of=" + filler, "bs=64k"); // ends with an error when the disk is full
        } else {
            execute(DATABASE, """
                    CREATE FUNCTION full_disk() RETURNS trigger LANGUAGE plpgsql AS
                    $$ BEGIN RAISE 'No space left on device' USING ERRCODE = 'disk_full'; END $$;
                    CREATE TRIGGER full_disk BEFORE INSERT ON delivery EXECUTE FUNCTION full_disk()
                    """);
        }
        assertSendsFail("The database is out of disk space");
        assertThat(server.ready()).as("consumers can still make room").isTrue();
        assertThat(metrics()).containsPattern("(?m)^polyqueue_database_available\\S* 0");
        assertThat(metrics()).as("message counts need no writes").contains("polyqueue_queue_messages{");
        assertReceivesAndDeletes();
        if (hasOwnDisk) {
            Files.delete(filler);
        } else {
            execute(DATABASE, "DROP TRIGGER full_disk ON delivery");
        }
        assertRecovers();
        await().untilAsserted(() -> assertThat(metrics()).doesNotContain("topic=\"deleted\""));
    }

    @Test
    void sendsFailWhileTheDatabaseIsReadOnly() throws Exception {
        execute(DATABASE, "ALTER DATABASE " + DATABASE.name() + " SET default_transaction_read_only = on");
        execute(
                DATABASE,
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() "
                        + "AND pid <> pg_backend_pid()");
        assertSendsFail("The database is read-only");
        HttpResponse<String> health = new AdminClient(server.url()).readiness();
        assertThat(health.statusCode()).isEqualTo(503);
        assertThat(health.body()).contains("The database is read-only");
        assertNoServerStarts(DATABASE);
        execute(DATABASE, "ALTER DATABASE " + DATABASE.name() + " RESET default_transaction_read_only");
        assertRecovers();
    }

    @Test
    void theServerDoesNotStartOnAnEmptyReadOnlyDatabase() throws Exception {
        execute(ANOTHER, "ALTER DATABASE " + ANOTHER.name() + " SET default_transaction_read_only = on");
        assertNoServerStarts(ANOTHER);
    }

    private static void assertNoServerStarts(TestDatabase readOnly) {
        try (ServerProcess refused = ServerProcess.launch(readOnly)) {
            assertThat(refused.awaitExit()).isOne();
            assertThat(refused.logLines())
                    .singleElement()
                    .asString()
                    .contains("Cannot start. The database is read-only");
        }
    }

    private void assertSendsFail(String reason) {
        await("failure of sends").atMost(PATIENCE).until(() -> !sends());
        for (int i = 0; i < 20; i++) {
            assertThat(sends()).isFalse();
        }
        await("warning in the log").atMost(PATIENCE).until(() -> !warnings().isEmpty());
        assertThat(warnings()).singleElement().asString().contains(reason);
    }

    private static String metrics() {
        return Http.get(server.url() + "/actuator/prometheus").body();
    }

    private String output() {
        return server.output().substring(outputBefore);
    }

    private List<String> warnings() {
        return output().lines()
                .filter(line -> line.contains(" WARN ") || line.contains(" ERROR "))
                .toList();
    }

    private void assertReceivesAndDeletes() {
        sqs.receiveMessage(receive -> receive.queueUrl(queueUrl).visibilityTimeout(0));
        List<Message> messages =
                sqs.receiveMessage(receive -> receive.queueUrl(queueUrl)).messages();
        assertThat(messages).extracting(Message::body).containsExactly("before");
        sqs.deleteMessage(delete ->
                delete.queueUrl(queueUrl).receiptHandle(messages.get(0).receiptHandle()));
        sqs.purgeQueue(purge -> purge.queueUrl(queueUrl));
    }

    private void assertRecovers() {
        await("readiness").atMost(PATIENCE).until(server::ready);
        await("success of sends").atMost(PATIENCE).until(this::sends);
        await().untilAsserted(() -> assertThat(output()).contains("The database is working again"));
    }

    private boolean sends() {
        try {
            sqs.sendMessage(send -> send.queueUrl(queueUrl).messageBody(BODY));
            return true;
        } catch (SqsException e) {
            assertThat(e.statusCode()).isEqualTo(503);
            return false;
        }
    }

    private static void moveDatabaseToDisk() throws Exception {
        Path space = Files.createDirectory(disk.path().resolve("space"));
        Files.setOwner(space, Files.getOwner(dataDirectory()));
        execute(ANOTHER, "CREATE TABLESPACE " + DATABASE.name() + " LOCATION '" + space + "'");
        execute(ANOTHER, "ALTER DATABASE " + DATABASE.name() + " SET TABLESPACE " + DATABASE.name());
    }

    /** The directory does not exist here if PostgreSQL runs in a container. */
    private static Path dataDirectory() throws SQLException {
        try (Connection connection = ANOTHER.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SHOW data_directory")) {
            row.next();
            return Path.of(row.getString(1));
        }
    }

    private static int run(String... command) throws IOException, InterruptedException {
        return TestEnvironment.process(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    private static void execute(TestDatabase on, String sql) throws SQLException {
        try (Connection connection = on.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("SET default_transaction_read_only = off");
            statement.execute(sql);
        }
    }
}
