package dev.polyqueue.admin.console.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.admin.console.server.ServerProblems.ServerProblem;
import dev.polyqueue.platform.database.DatabaseStatistics.Table;
import dev.polyqueue.platform.database.DatabaseStatistics.Transaction;
import dev.polyqueue.platform.database.DatabaseStatistics.XminHolder;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ServerProblemsTest {

    private static final long NOW = TimeUnit.DAYS.toMillis(20_000);

    private static Transaction transaction(Integer process, long minutes) {
        return new Transaction(process, "postgres", "pg_dump", NOW - TimeUnit.MINUTES.toMillis(minutes));
    }

    private static ExecutorView executor(long waiting) {
        return new ExecutorView("write", waiting, 1, 1, 1, 0, 0);
    }

    @Test
    void normalFiguresAreNotReportedAsProblems() {
        assertThat(ServerProblems.of(
                        null,
                        List.of(executor(100)),
                        transaction(7, 5),
                        List.of(new XminHolder("session", "7", "postgres", 50_000)),
                        List.of(
                                new Table("delivery", 10, 100_000, null),
                                new Table("payload", 5_000_000, 2_000_000, null)),
                        NOW))
                .isEmpty();
    }

    @Test
    void eachBadFigureIsReportedWithWhatToDo() {
        List<ServerProblem> problems = ServerProblems.of(
                "The database is read-only",
                List.of(executor(10_000)),
                transaction(7, 180),
                List.of(new XminHolder("session", "7", "postgres", 500_000)),
                List.of(new Table("delivery", 10, 2_000_000, null)),
                NOW);

        assertThat(problems)
                .extracting(ServerProblem::about)
                .containsExactly("database", "oldestTransaction", "tables", "executors");
        assertThat(problems.get(1).text()).contains("180 minutes", "pg_terminate_backend(7)");
        assertThat(ServerProblems.of(null, List.of(), transaction(null, 180), List.of(), List.of(), NOW)
                        .get(0)
                        .text())
                .contains("ROLLBACK PREPARED 'pg_dump'");
    }

    @Test
    void aStaleReplicationSlotIsNamed() {
        List<XminHolder> slot = List.of(new XminHolder("replication slot", "old_standby", null, 500_000));

        assertThat(ServerProblems.of(null, List.of(), null, slot, List.of(), NOW))
                .singleElement()
                .extracting(ServerProblem::text)
                .asString()
                .startsWith("The replication slot old_standby has kept PostgreSQL from cleaning up");
    }
}
