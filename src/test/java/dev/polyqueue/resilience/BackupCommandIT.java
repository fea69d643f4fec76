package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.platform.backup.Progress;
import dev.polyqueue.platform.database.CommandSettings;
import dev.polyqueue.platform.database.DatabaseCommands;
import dev.polyqueue.platform.postgres.EmbeddedPostgres;
import dev.polyqueue.testing.DataDirectory;
import dev.polyqueue.testing.ServerProcess;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.TestPostgres;
import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;

/** The commands {@code backup} and {@code restore} as processes. {@code DatabaseCommandsIT} has the details. */
@Slow
@EnabledOnOs(OS.LINUX)
class BackupCommandIT {

    private static final String BODIES = "SELECT body FROM message";
    private static final String ARCHIVED = "SELECT convert_from(body, 'UTF8') FROM archived_message";
    private static final String SERVERS = "SELECT id FROM running_server";

    @TempDir
    private Path directory;

    @Test
    void aBackupUnderLoadRestoresIntoTheBundledDatabaseAndAnInstalledOne() throws Exception {
        Path source = DataDirectory.fresh();
        Set<String> expected;
        Set<String> sent;
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start(source);
                TestServer server = TestServer.on(databaseOf(postgres), "polyqueue.archive.period=1d");
                SqsClient sqs = Clients.sqs(server.url())) {
            String queueUrl = Clients.createQueue(sqs, "orders");
            Ledger ledger = new Ledger();
            for (int i = 0; i < 20; i++) { // the consumers keep up with the load, but cannot take these
                String body = "delayed-" + i;
                sqs.sendMessage(
                        send -> send.queueUrl(queueUrl).messageBody(body).delaySeconds(900));
                ledger.sent(body);
            }
            try (ContinuousLoad load = ContinuousLoad.start(sqs, queueUrl, ledger)) {
                await().until(() -> ledger.deletions() > 0);
                expected = ledger.confirmedSends();
                sent = Set.copyOf(expected);
                assertThat(run(0, "backup", "--polyqueue.data-dir=" + source))
                        .startsWith("Backed up the data directory");
                expected.removeAll(ledger.attemptedDeletes());
            }
            assertThat(ledger.failures()).isEmpty();
        }

        Path target = DataDirectory.fresh();
        assertThat(run(0, "restore", "--polyqueue.data-dir=" + target)).startsWith("Restored ");
        List<String> restored;
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start(target)) {
            restored = databaseOf(postgres).jdbc().queryForList(BODIES, String.class);
            assertThat(databaseOf(postgres).jdbc().queryForList(BODIES + " UNION ALL " + ARCHIVED, String.class))
                    .doesNotHaveDuplicates()
                    .containsAll(sent);
        }
        assertThat(restored).doesNotHaveDuplicates().containsAll(expected).hasSizeGreaterThanOrEqualTo(20);

        InstalledPostgres installed = new InstalledPostgres();
        try {
            TestDatabase database = installed.create("restored");
            run(0, "restore", settings(database));
            assertThat(database.jdbc().queryForList(BODIES, String.class))
                    .containsExactlyInAnyOrderElementsOf(restored);
            assertThat(database.jdbc().queryForList(SERVERS)).isEmpty();
            try (TestServer server = TestServer.on(database);
                    SqsClient sqs = Clients.sqs(server.url())) {
                String queueUrl =
                        sqs.getQueueUrl(get -> get.queueName("orders")).queueUrl();
                assertThat(Clients.messagesIn(sqs, queueUrl)).isEqualTo(restored.size());
                assertThat(Clients.messagesIn(sqs, Clients.createQueue(sqs, "new")))
                        .isZero();
            }
        } finally {
            installed.stop();
        }
    }

    @Test
    void bothCommandsWorkThroughPgBouncer() throws Exception {
        assumeTrue(PgBouncer.program().isPresent(), "PgBouncer is not installed");
        TestDatabase source = TestPostgres.newDatabaseWithTables();
        TestDatabase target = TestPostgres.newDatabase();
        source.jdbc().execute("INSERT INTO cluster_secret VALUES ('key', 'secret')");

        try (PgBouncer from = PgBouncer.start(source, "transaction", 2);
                PgBouncer to = PgBouncer.start(target, "transaction", 2)) {
            run(0, "backup", settings(from.database()));
            run(0, "restore", settings(to.database()));
        }

        assertThat(target.jdbc().queryForList("SELECT name FROM cluster_secret", String.class))
                .containsExactly("key");
    }

    @Test
    void anInterruptedBackupLeavesNoFile() throws Exception {
        TestDatabase database = TestPostgres.newDatabaseWithTables();
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("BEGIN; LOCK cluster");
            Process backup = start("backup", settings(database));
            try {
                await().failFast(() -> !backup.isAlive()).until(database::hasLockWaiter);
                assertThat(directory).isDirectoryContaining("glob:**.partial");
            } finally {
                backup.destroy();
            }
            assertThat(backup.waitFor()).isNotZero();
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aBackupDeletesTheFileOfAKilledOneButNotThatOfARunningOne() throws Exception {
        TestDatabase locked = TestPostgres.newDatabaseWithTables();
        TestDatabase other = TestPostgres.newDatabaseWithTables();
        Path notes = Files.writeString(directory.resolve("notes.partial"), "someone else's");
        try (Connection connection = locked.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("BEGIN; LOCK cluster");
            Process backup = start("backup", settings(locked));
            try {
                await().failFast(() -> !backup.isAlive()).until(locked::hasLockWaiter);
                backUpInThisProcess(other, "first.backup");
                assertThat(directory).isDirectoryContaining("glob:**/.polyqueue-*.partial");
            } finally {
                backup.destroyForcibly().waitFor();
            }
        }

        backUpInThisProcess(other, "second.backup");

        assertThat(directory.toFile().list())
                .containsExactlyInAnyOrder(
                        "first.backup", "second.backup", notes.toFile().getName());
    }

    private void backUpInThisProcess(TestDatabase database, String name) {
        try (DatabaseCommands commands = new DatabaseCommands(CommandSettings.settings(database))) {
            commands.backup(directory.resolve(name), new Progress(new PrintWriter(Writer.nullWriter())));
        }
    }

    @Test
    void mistakesAreReportedInOneLine() throws Exception {
        assertThat(run(2, "backup", "second.backup"))
                .startsWith("Unexpected argument second.backup")
                .hasLineCount(1);
        assertThat(run(1, "restore", "--polyqueue.datadirr=x"))
                .startsWith("Cannot restore. Unknown setting --polyqueue.datadirr")
                .hasLineCount(1);
    }

    private static TestDatabase databaseOf(EmbeddedPostgres postgres) {
        return new TestDatabase("polyqueue", postgres.url(), postgres.username(), postgres.password());
    }

    private static String[] settings(TestDatabase database) {
        return new String[] {
            "--polyqueue.database.url=" + database.url() + "?prepareThreshold=0", // for PgBouncer
            "--polyqueue.database.user=" + database.user(),
            "--polyqueue.database.password=" + database.password()
        };
    }

    private String run(int status, String command, String... arguments) throws Exception {
        Process process = start(command, arguments);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output;
    }

    private Process start(String command, String... arguments) throws IOException {
        List<String> all = new ArrayList<>(ServerProcess.command());
        all.addAll(List.of(command, directory.resolve("shop.backup").toString()));
        all.addAll(List.of(arguments));
        return TestEnvironment.process(all).redirectErrorStream(true).start();
    }
}
