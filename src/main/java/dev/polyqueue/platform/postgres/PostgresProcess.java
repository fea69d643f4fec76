package dev.polyqueue.platform.postgres;

import dev.polyqueue.engine.concurrent.LogRateLimiter;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.commons.lang3.SystemUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A single run of the PostgreSQL server.
 *
 * <p>The server is a child of this process, so that it can end with it. On Windows, {@code pg_ctl} starts it instead
 * and then exits: PostgreSQL refuses to run as an administrator, and only {@code pg_ctl} can drop those rights.
 */
final class PostgresProcess {

    private static final Logger log = LoggerFactory.getLogger(PostgresProcess.class);
    private static final boolean THROUGH_PG_CTL = SystemUtils.IS_OS_WINDOWS;
    private static final String PROGRAM = THROUGH_PG_CTL ? "pg_ctl" : "postgres";
    private static final long MAX_LOG_BYTES = 10_000_000;
    private static final int LAST_LOG_LINES = 8;
    private static final Duration MAX_RECOVERY = Duration.ofDays(1);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(60);

    private final Process child;
    private final Programs programs;
    private final Cluster cluster;

    private PostgresProcess(Process child, Programs programs, Cluster cluster) {
        this.child = child;
        this.programs = programs;
        this.cluster = cluster;
    }

    /** Starts the server. The calling thread must outlive it: the kernel stops the server when that thread ends. */
    static PostgresProcess start(Programs programs, Cluster cluster, int port) {
        try {
            rotateLog(cluster.log());
            programs.mode().changeOwner(Files.exists(cluster.log()) ? cluster.log() : Files.createFile(cluster.log()));
        } catch (IOException e) {
            throw EmbeddedPostgresException.of("Cannot start PostgreSQL", e);
        }
        List<String> options = ServerOptions.of(Disk.of(cluster.data()), port, cluster.durable());
        List<String> arguments = new ArrayList<>(List.of("-D", cluster.data().toString()));
        if (THROUGH_PG_CTL) {
            arguments.addAll(List.of("--silent", "--timeout=" + MAX_RECOVERY.toSeconds()));
            arguments.addAll(List.of("-o", String.join(" ", options), "start"));
        } else {
            arguments.addAll(options);
        }
        return new PostgresProcess(
                programs.start(PROGRAM, arguments, ignoreStalePid(cluster), cluster.log()), programs, cluster);
    }

    /** Waits until the server accepts connections. Recovery after a crash may take minutes. */
    void awaitReady() throws InterruptedException {
        long started = System.nanoTime();
        LogRateLimiter logLimiter = LogRateLimiter.oncePer(Duration.ofSeconds(5));
        logLimiter.tryAcquire(); // a normal start is not worth a line
        while (!ready()) {
            if (child.waitFor(5, TimeUnit.MILLISECONDS) && !ready()) {
                throw ProgramFailure.exited(
                        programs.binaries().program(PROGRAM),
                        child.exitValue(),
                        lastError() + " (see " + cluster.log() + ")");
            }
            if (logLimiter.tryAcquire()) {
                log.info(
                        "Waiting for PostgreSQL to start ({} s so far). Recovery after a crash can take minutes",
                        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - started));
            }
        }
    }

    /** Waits until the server ends, and says where to look for the reason. */
    String awaitEnd() throws InterruptedException {
        if (THROUGH_PG_CTL) {
            server().ifPresent(server -> server.onExit().join());
            return "see " + cluster.log();
        }
        return "exit code " + child.waitFor();
    }

    long pid() {
        return server().map(ProcessHandle::pid).orElse(child.pid());
    }

    /** The server's process, if it is running. */
    private Optional<ProcessHandle> server() {
        return THROUGH_PG_CTL
                ? PidFile.read(cluster.data()).flatMap(PidFile::server)
                : Optional.of(child.toHandle()).filter(ProcessHandle::isAlive);
    }

    void stop() {
        server().ifPresent(server -> stop(server, programs, cluster));
    }

    /**
     * Returns the environment that lets PostgreSQL start when the PID in a leftover {@code postmaster.pid} has been
     * reused. That is common in containers, where PIDs start over, and PostgreSQL refuses to start while any process
     * has that PID. It makes an exception for its grandparent, so the stale PID is passed as the grandparent's. Its
     * other checks still detect a server that is using the data.
     */
    private static Map<String, String> ignoreStalePid(Cluster cluster) {
        return PidFile.read(cluster.data())
                .filter(stale -> stale.server().isEmpty())
                .map(stale -> Map.of("PG_GRANDPARENT_PID", Long.toString(stale.pid())))
                .orElse(Map.of());
    }

    /** The port of the cluster's server, if it accepts connections. */
    static Optional<Integer> port(Cluster cluster) {
        return PidFile.read(cluster.data()).filter(PidFile::ready).map(PidFile::port);
    }

    /** Stops a server that a killed Polyqueue has left behind, on systems where the kernel does not stop it. */
    static void stopOrphan(Programs programs, Cluster cluster) {
        PidFile.read(cluster.data()).flatMap(PidFile::server).ifPresent(server -> {
            if (!endsWithin(server, Duration.ofSeconds(2))) { // it may be stopping already
                log.info("Stopping a PostgreSQL process ({}) left over from an earlier run", server.pid());
                stop(server, programs, cluster);
            }
        });
    }

    /** Performs a fast shutdown, which rolls back open transactions and leaves the data clean. */
    private static void stop(ProcessHandle server, Programs programs, Cluster cluster) {
        // pg_ctl runs the server in a shell, which keeps the log open, and so keeps Windows from moving the directory
        Optional<ProcessHandle> shell = THROUGH_PG_CTL ? server.parent() : Optional.empty();
        try {
            programs.run("pg_ctl", List.of("stop", "-D", cluster.data().toString(), "-m", "fast", "-W"));
        } catch (EmbeddedPostgresException _) {
            server.destroy(); // pg_ctl fails while the server has not written its process id
        }
        if (!endsWithin(server, SHUTDOWN_TIMEOUT)) {
            log.warn(
                    "PostgreSQL did not stop within {} s and was killed. It will recover at the next start",
                    SHUTDOWN_TIMEOUT.toSeconds());
            server.destroyForcibly();
        }
        shell.ifPresent(process -> endsWithin(process, Duration.ofSeconds(2)));
    }

    /** Ignores interrupts: even an interrupted shutdown must leave the data clean. */
    private static boolean endsWithin(ProcessHandle server, Duration limit) {
        return server.onExit()
                .thenApply(_ -> true)
                .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private boolean ready() {
        if (THROUGH_PG_CTL) {
            return !child.isAlive() && child.exitValue() == 0;
        }
        return PidFile.read(cluster.data())
                .filter(file -> file.ready() && file.pid() == child.pid())
                .isPresent();
    }

    private String lastError() {
        try {
            List<String> lines =
                    Programs.decode(Files.readAllBytes(cluster.log())).lines().toList();
            List<String> last = lines.subList(Math.max(0, lines.size() - LAST_LOG_LINES), lines.size());
            return last.stream()
                    .filter(line -> line.contains("FATAL:") || line.contains("PANIC:"))
                    .reduce((_, later) -> later)
                    .orElseGet(() -> String.join(" ", last));
        } catch (IOException _) {
            return "no message";
        }
    }

    private static void rotateLog(Path file) throws IOException {
        if (Files.exists(file) && Files.size(file) > MAX_LOG_BYTES) {
            Files.move(file, file.resolveSibling("log.old"), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /**
     * The state that a running server records in {@code postmaster.pid}.
     *
     * @param pid the server's process id, from the first line
     * @param port from the fourth line; 0 until the server is ready
     * @param ready whether the server accepts connections, from the eighth line
     */
    private record PidFile(long pid, int port, boolean ready) {

        static Optional<PidFile> read(Path data) {
            try {
                // Accepts any bytes, because the second line is a path in the system's code page
                List<String> lines = Files.readAllLines(data.resolve("postmaster.pid"), StandardCharsets.ISO_8859_1);
                long pid = Long.parseLong(lines.get(0).strip());
                boolean ready = lines.size() > 7 && lines.get(7).strip().equals("ready");
                return Optional.of(
                        new PidFile(pid, ready ? Integer.parseInt(lines.get(3).strip()) : 0, ready));
            } catch (IOException | NumberFormatException | IndexOutOfBoundsException _) {
                return Optional.empty(); // missing, or just being written
            }
        }

        /** The server's process, if it is alive and really is PostgreSQL; another program may have reused the PID. */
        Optional<ProcessHandle> server() {
            return ProcessHandle.of(pid).filter(PidFile::isPostgres);
        }

        private static boolean isPostgres(ProcessHandle process) {
            return process.info()
                    .command()
                    .map(command -> new File(command).getName().startsWith("postgres"))
                    .orElse(false);
        }
    }
}
