package dev.polyqueue.admin.console.server;

import dev.polyqueue.platform.database.DatabaseStatistics.Table;
import dev.polyqueue.platform.database.DatabaseStatistics.Transaction;
import dev.polyqueue.platform.database.DatabaseStatistics.XminHolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the statistics that need an operator's attention. */
final class ServerProblems {

    /**
     * A condition that needs attention.
     *
     * @param about the response field that shows the problem, or {@code queueFiles} for what the start has left undone
     * @param text the cause, the consequence and the remedy
     */
    record ServerProblem(String about, String text) {}

    /** Long enough for a backup. */
    private static final long MAX_TRANSACTION_SECONDS = 600;

    /** In transactions. A busy server needs a few minutes for them. */
    private static final long MAX_XMIN_AGE = 100_000;
    /** Vacuum removes this many within seconds, unless something blocks it. */
    private static final long MAX_DEAD_ROWS = 1_000_000;

    /** About a tenth of a second of work, at the throughput measured in {@code bench}. */
    private static final long MAX_WAITING_REQUESTS = 5_000;

    private ServerProblems() {}

    /**
     * @param outage why the database cannot store messages; null if it can
     * @param now epoch milliseconds
     */
    static List<ServerProblem> of(
            @Nullable String outage,
            List<ExecutorView> executors,
            @Nullable Transaction oldest,
            List<XminHolder> holders,
            List<Table> tables,
            long now) {
        List<ServerProblem> problems = new ArrayList<>();
        if (outage != null) {
            problems.add(new ServerProblem("database", outage));
        }
        String reported = "";
        if (oldest != null && oldest.age(now) > MAX_TRANSACTION_SECONDS) {
            problems.add(new ServerProblem("oldestTransaction", transaction(oldest, oldest.age(now) / 60)));
            reported = Objects.toString(oldest.process(), oldest.client());
        }
        for (XminHolder holder : holders) {
            if (holder.age() > MAX_XMIN_AGE && !holder.id().equals(reported)) {
                problems.add(new ServerProblem("oldestTransaction", heldBack(holder)));
            }
        }
        for (Table table : tables) {
            if (table.dead() > Math.max(MAX_DEAD_ROWS, table.live())) {
                problems.add(new ServerProblem(
                        "tables",
                        ("The table %s has %,d dead rows, which slow down receives. To let PostgreSQL"
                                        + " remove them, make sure that autovacuum is on and that no transaction stays"
                                        + " open for long")
                                .formatted(table.name(), table.dead())));
            }
        }
        for (ExecutorView executor : executors) {
            if (executor.waiting() > MAX_WAITING_REQUESTS) {
                problems.add(new ServerProblem(
                        "executors",
                        ("%,d requests are waiting for %s. The database cannot keep up with the clients."
                                        + " Check its disk and CPU")
                                .formatted(executor.waiting(), executor.name())));
            }
        }
        return problems;
    }

    private static String heldBack(XminHolder holder) {
        return ("The %s %s%s has kept PostgreSQL from cleaning up during the last %,d transactions, which slows down"
                        + " receives and fills the disk. If it is not needed, ask the database's administrator to remove it")
                .formatted(
                        holder.kind(),
                        holder.id(),
                        holder.owner() == null ? "" : " (" + holder.owner() + ")",
                        holder.age());
    }

    private static String transaction(Transaction oldest, long minutes) {
        String end = oldest.process() == null
                ? "ROLLBACK PREPARED '" + oldest.client() + "'"
                : "SELECT pg_terminate_backend(" + oldest.process() + ")";
        return ("A transaction from %s (%s) has been open for %,d minutes. Until it ends, PostgreSQL cannot"
                        + " clean up deleted messages, which slows down receives. If the transaction is not needed, run: %s")
                .formatted(oldest.client().isEmpty() ? "a client" : oldest.client(), oldest.owner(), minutes, end);
    }
}
