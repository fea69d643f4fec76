package dev.polyqueue.platform.database;

import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.engine.transaction.Outage;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.sql.SQLException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An external database. Waits for one that is still starting, but fails at once on errors that waiting cannot fix. */
final class ExternalDatabase implements DatabaseSource {

    private static final Logger log = LoggerFactory.getLogger(ExternalDatabase.class);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(300);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(5);

    private final Database database;
    private final Duration timeout;

    ExternalDatabase(Database database, Duration timeout) {
        this.database = database;
        this.timeout = timeout;
    }

    @Override
    public Database open() throws InterruptedException {
        long start = System.nanoTime();
        LogRateLimiter logLimiter = LogRateLimiter.oncePer(LOG_INTERVAL);
        while (true) {
            try {
                database.connect().close();
                return database;
            } catch (SQLException e) {
                failUnlessTemporary(e);
                Duration waited = Duration.ofNanos(System.nanoTime() - start);
                if (waited.compareTo(timeout) >= 0) {
                    throw new DatabaseSetupException("The database " + database.display()
                            + " still cannot be reached after " + waited.toSeconds() + " s: " + reason(e));
                }
                if (logLimiter.tryAcquire()) {
                    log.info(
                            "Waiting for the database {} (up to {} s more): {}",
                            database.display(),
                            timeout.minus(waited).toSeconds(),
                            reason(e));
                }
                Thread.sleep(RETRY_PAUSE.toMillis());
            }
        }
    }

    private void failUnlessTemporary(SQLException e) {
        Outage outage = Outage.of(e);
        if (outage == null || !outage.isTemporary()) {
            throw new DatabaseSetupException("The database " + database.display() + " refused the connection: "
                    + reason(e).replaceFirst("\\.+$", "") + ". "
                    + (outage == null ? "Check POLYQUEUE_DATABASE_URL and PostgreSQL's log" : outage.advice()) + ".");
        }
    }

    private static String reason(SQLException e) {
        String message = String.valueOf(e.getMessage());
        String line = message.lines().findFirst().orElse(message);
        if (e.getCause() instanceof CertificateException) { // a rejected server is an SSLException instead
            return line + " If the file is PEM, save it as UTF-8 without a byte order mark, not as UTF-16.";
        }
        return e.getCause() instanceof UnknownHostException unknown
                ? line + " Unknown host " + unknown.getMessage() + "."
                : line;
    }
}
