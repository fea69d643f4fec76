package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.console.ServerProblems.ServerProblem;
import dev.polyqueue.engine.message.Receivers;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.platform.database.DatabaseStatistics;
import dev.polyqueue.platform.database.DatabaseStatistics.Table;
import dev.polyqueue.platform.database.DatabaseStatistics.Transaction;
import dev.polyqueue.platform.database.DatabaseStatistics.Version;
import dev.polyqueue.platform.database.DatabaseStatus;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows how the server and its database are, and warns if something needs attention. */
@Tag(name = "Server")
@RestController
@ConditionalOnConsole
class ServerController {

    private static final String BATCH = "polyqueue.batch.";

    private final String version;
    private final long startedAt;
    private final Receivers receivers;
    private final MeterRegistry meters;
    private final DatabaseStatistics database;
    private final DatabaseStatus status;
    private final Clock clock;

    ServerController(
            @Value("${spring.application.version}") String version,
            ApplicationContext context,
            Receivers receivers,
            MeterRegistry meters,
            DatabaseStatistics database,
            DatabaseStatus status,
            Clock clock) {
        this.version = version;
        this.startedAt = context.getStartupDate();
        this.receivers = receivers;
        this.meters = meters;
        this.database = database;
        this.status = status;
        this.clock = clock;
    }

    /**
     * The server that responds, and its database.
     *
     * @param problems what needs attention
     * @param servers those that share the database, at least this one
     * @param waitingConsumers how many requests wait for messages on this server
     * @param databaseSize in bytes
     * @param oldestTransaction absent if none is open
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ServerView(
            String version,
            Instant now,
            Instant started,
            List<ServerProblem> problems,
            List<NodeView> servers,
            int waitingConsumers,
            List<ExecutorView> executors,
            String databaseVersion,
            long databaseSize,
            @Nullable TransactionView oldestTransaction,
            List<TableView> tables) {}

    /** @param address absent if unknown */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record NodeView(@Nullable String address, Instant since) {}

    /**
     * A thread that runs requests in batches, which share statements and a commit. The numbers are since the start, except {@code waiting}.
     *
     * @param seconds how long the batches took
     * @param refused how many requests were refused because too many waited
     */
    record ExecutorView(
            String name, long waiting, long requests, long batches, double seconds, long failed, long refused) {}

    /** @param process absent if it needs none, because it is prepared */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record TransactionView(@Nullable Integer process, String owner, String client, long seconds) {}

    /** @param dead deleted rows that still take space */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record TableView(
            String name, long live, long dead, @Nullable Instant vacuumed) {}

    /** Shows the state of the server and its database. */
    @GetMapping("/_polyqueue/server")
    ServerView showServer() {
        long now = clock.now();
        Version postgres = database.version();
        Transaction oldest = database.oldestTransaction().orElse(null);
        List<Table> tables = database.tables();
        List<ExecutorView> executors = meters.find(BATCH + "waiting.requests").gauges().stream()
                .map(this::executor)
                .toList();
        List<NodeView> servers = database.servers().stream()
                .map(server -> new NodeView(server.address(), Instant.ofEpochMilli(server.since())))
                .toList();
        return new ServerView(
                version,
                Instant.ofEpochMilli(now),
                Instant.ofEpochMilli(startedAt),
                ServerProblems.of(status.explanation(), executors, oldest, tables, now),
                servers.isEmpty() ? List.of(new NodeView(null, Instant.ofEpochMilli(startedAt))) : servers,
                receivers.waiting(),
                executors,
                postgres.version(),
                postgres.bytes(),
                oldest == null
                        ? null
                        : new TransactionView(oldest.process(), oldest.owner(), oldest.client(), oldest.age(now)),
                tables.stream().map(ServerController::view).toList());
    }

    private static TableView view(Table table) {
        return new TableView(
                table.name(),
                table.live(),
                table.dead(),
                table.vacuumed() == null ? null : Instant.ofEpochMilli(table.vacuumed()));
    }

    private ExecutorView executor(Gauge waiting) {
        String name = waiting.getId().getTag("executor");
        return new ExecutorView(
                String.valueOf(name),
                (long) waiting.value(),
                (long) total("requests", name),
                (long) total("transactions", name),
                total("seconds", name),
                (long) total("failed.transactions", name),
                (long) total("refused.requests", name));
    }

    private double total(String meter, @Nullable String executor) {
        Meter found = meters.find(BATCH + meter)
                .tag("executor", String.valueOf(executor))
                .meter();
        return found == null ? 0 : found.measure().iterator().next().getValue();
    }
}
