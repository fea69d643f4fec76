package dev.polyqueue.admin.console.server;

import dev.polyqueue.admin.console.server.ServerProblems.ServerProblem;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.platform.database.DatabaseStatistics;
import dev.polyqueue.platform.database.DatabaseStatistics.Table;
import dev.polyqueue.platform.database.DatabaseStatistics.Transaction;
import dev.polyqueue.platform.database.DatabaseStatistics.Version;
import dev.polyqueue.platform.database.DatabaseStatus;
import dev.polyqueue.platform.settings.Build;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.provisioning.ServerFileService;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.stereotype.Service;

/** Collects the statistics of this server and its database. */
@Service
@ConditionalOnConsole
class ServerStatusService {

    private static final String BATCH = "polyqueue.batch.";

    private final Build build = Build.current();
    private final long startedAt;
    private final ReceiverRegistry receivers;
    private final MeterRegistry meters;
    private final DatabaseStatistics database;
    private final DatabaseStatus status;
    private final Clock clock;
    private final ServerFileService files;

    ServerStatusService(
            ApplicationContext context,
            ReceiverRegistry receivers,
            MeterRegistry meters,
            DatabaseStatistics database,
            DatabaseStatus status,
            Clock clock,
            ServerFileService files) {
        this.startedAt = context.getStartupDate();
        this.receivers = receivers;
        this.meters = meters;
        this.database = database;
        this.status = status;
        this.clock = clock;
        this.files = files;
    }

    ServerView status() {
        long now = clock.now();
        Version postgres = database.version();
        Transaction oldest = database.oldestTransaction().orElse(null);
        List<Table> tables = database.tables();
        List<ExecutorView> executors = meters.find(BATCH + "waiting.requests").gauges().stream()
                .map(this::executor)
                .toList();
        List<ServerInstance> servers = database.servers().stream()
                .map(server -> new ServerInstance(server.address(), Instant.ofEpochMilli(server.since())))
                .toList();
        List<ServerProblem> problems = Stream.concat(
                        ServerProblems.of(status.explanation(), executors, oldest, database.xminHolders(), tables, now)
                                .stream(),
                        files.problems().stream().map(text -> new ServerProblem("queueFiles", text)))
                .toList();
        return new ServerView(
                build.version(),
                build.commit(),
                build.schemaVersion().getVersion(),
                Instant.ofEpochMilli(now),
                Instant.ofEpochMilli(startedAt),
                problems,
                servers.isEmpty() ? List.of(new ServerInstance(null, Instant.ofEpochMilli(startedAt))) : servers,
                receivers.waiting(),
                executors,
                postgres.version(),
                postgres.bytes(),
                oldest == null
                        ? null
                        : new TransactionView(oldest.process(), oldest.owner(), oldest.client(), oldest.age(now)),
                tables.stream().map(ServerStatusService::view).toList());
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
