package dev.polyqueue.platform.cluster;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.time.SteadyClock.ReferenceTime;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The database's clock, which all servers follow. */
@Service
@Transactional
class DatabaseTime implements ReferenceTime {

    private static final Logger log = LoggerFactory.getLogger(DatabaseTime.class);

    // The only statement that reads the database's time. It also reports whether anything was written since this row:
    // the age of the row's xmin stays 1 until a transaction writes in any database of the PostgreSQL instance.
    // Writes on Citus workers are not reflected.
    private static final String READ = """
            SELECT (extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now_millis, since, millis,
                   age(xmin) > 1 AS written_since
            FROM clock_lead
            """;

    private static final String REPLACE = """
            UPDATE clock_lead SET since = ?, millis = ?
            WHERE id = (SELECT id FROM clock_lead WHERE since = ? AND millis = ? FOR UPDATE SKIP LOCKED)
            """;

    private final JdbcClient jdbc;
    private final Distribution distribution;

    DatabaseTime(JdbcClient jdbc, Distribution distribution) {
        this.distribution = distribution;
        this.jdbc = jdbc;
    }

    @Override
    public Reading read() {
        return jdbc.sql(READ)
                .query((row, _) -> new Reading(
                        row.getLong("now_millis"),
                        new Lead(row.getLong("since"), row.getLong("millis")),
                        row.getBoolean("written_since") || distribution.citus()))
                .single();
    }

    @Override
    public boolean replace(Lead known, Lead lead) {
        int replaced = jdbc.sql(REPLACE)
                .params(lead.since(), lead.millis(), known.since(), known.millis())
                .update();
        if (replaced == 1 && lead.millis() > known.at(lead.since())) {
            log.warn(
                    "The database's clock was set back, so message timestamps are {} s ahead of it. They"
                            + " will advance more slowly until the clock catches up, in about {} min",
                    TimeUnit.MILLISECONDS.toSeconds(lead.millis()),
                    TimeUnit.MILLISECONDS.toMinutes(lead.millis() * Lead.SLOWER_BY_ONE_IN) + 1);
        }
        return replaced == 1;
    }
}
