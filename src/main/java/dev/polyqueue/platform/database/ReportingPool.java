package dev.polyqueue.platform.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import dev.polyqueue.engine.database.Outage;
import java.sql.Connection;
import java.sql.SQLException;

/** A connection pool that reports outages of the database to {@link DatabaseStatus}. */
final class ReportingPool extends HikariDataSource {

    private final DatabaseStatus status;

    ReportingPool(HikariConfig config, DatabaseStatus status) {
        super(withFailureListener(config, status));
        this.status = status;
    }

    @Override
    public Connection getConnection() throws SQLException {
        try {
            return super.getConnection();
        } catch (SQLException e) {
            Outage outage = Outage.of(e);
            if (outage != null && !isClosed() && !Thread.currentThread().isInterrupted()) {
                status.failed(outage, e);
            }
            throw e;
        }
    }

    /** Replaces all connections, because what one of them has met probably applies to the others too. */
    void renew() {
        getHikariPoolMXBean().softEvictConnections();
    }

    /** Hikari passes all failures of statements and commits to this listener. */
    private static HikariConfig withFailureListener(HikariConfig config, DatabaseStatus status) {
        config.setExceptionOverride(new SQLExceptionOverride() {
            @java.lang.Override
            public Override adjudicate(SQLException failure) {
                Outage outage = Outage.of(failure);
                // one broken connection does not prove that the database is unreachable; a failed new connection does
                if (outage != null && outage != Outage.UNREACHABLE) {
                    status.failed(outage, failure);
                }
                return Override.CONTINUE_EVICT;
            }
        });
        return config;
    }
}
