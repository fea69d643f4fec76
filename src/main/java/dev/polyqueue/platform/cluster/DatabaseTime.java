package dev.polyqueue.platform.cluster;

import dev.polyqueue.engine.time.SteadyClock.ReferenceTime;
import dev.polyqueue.engine.transaction.Distribution;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The clock of the database server, which all nodes follow. */
@Service
@Transactional
class DatabaseTime implements ReferenceTime {

    private static final Logger log = LoggerFactory.getLogger(DatabaseTime.class);

    // The only statement that reads the database's time. The age of a row's xmin is 1 if no transaction has written
    // anything since, in any database of the server. What Citus writes on its workers does not show in it.
    private static final String READ = """
            SELECT (extract(epoch FROM clock_timestamp()) * 1000)::bigint, since, millis, age(xmin) > 1 FROM clock_lead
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
                .query((row, n) -> new Reading(
                        row.getLong(1),
                        new Lead(row.getLong(2), row.getLong(3)),
                        row.getBoolean(4) || distribution.citus()))
                .single();
    }

    @Override
    public boolean replace(Lead known, Lead lead) {
        int replaced = jdbc.sql(REPLACE)
                .params(lead.since(), lead.millis(), known.since(), known.millis())
                .update();
        if (replaced == 1 && lead.millis() > known.at(lead.since())) {
            log.warn(
                    "The database's clock was set back. Timestamps of messages are {} s ahead of it. They advance more slowly "
                            + "until the clock has caught up, in about {} min",
                    TimeUnit.MILLISECONDS.toSeconds(lead.millis()),
                    TimeUnit.MILLISECONDS.toMinutes(lead.millis() * Lead.SLOWER_BY_ONE_IN) + 1);
        }
        return replaced == 1;
    }
}
