package dev.polyqueue.platform.database;

import dev.polyqueue.platform.postgres.Disk;
import dev.polyqueue.platform.postgres.EmbeddedPostgres;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The bundled PostgreSQL. */
final class EmbeddedDatabase implements DatabaseSource {

    private static final Logger log = LoggerFactory.getLogger(EmbeddedDatabase.class);

    private static final String FORGET_SERVERS = """
            DO $$ BEGIN IF to_regclass('running_server') IS NOT NULL THEN DELETE FROM running_server; END IF; END $$
            """;

    private final ConnectionSettings settings;
    private final Supplier<EmbeddedPostgres> starter;
    private @Nullable EmbeddedPostgres postgres;

    EmbeddedDatabase(ConnectionSettings settings, Supplier<EmbeddedPostgres> starter) {
        this.settings = settings;
        this.starter = starter;
    }

    @Override
    public Database open() {
        EmbeddedPostgres started = starter.get();
        postgres = started;
        log.info("Started the bundled PostgreSQL (process {}, data in {})", started.pid(), started.data());
        // Spring logs nothing until it is ready, so the wait would look like a problem of the database
        log.info("Loading the APIs and the console, which can take half a minute on a slow machine");
        Database database = new Database(started.url(), started.username(), started.password(), settings);
        forgetServers(database);
        return database;
    }

    /** Its earlier servers have all stopped, so no roll call needs to wait for one that was killed. */
    private static void forgetServers(Database database) {
        try {
            JdbcClient.create(database.dataSource()).sql(FORGET_SERVERS).update();
        } catch (DataAccessException e) {
            log.debug("Cannot forget the earlier servers, which the next roll call will do", e);
        }
    }

    @Override
    public Optional<Disk> disk() {
        return Optional.ofNullable(postgres).map(EmbeddedPostgres::disk);
    }

    @Override
    public void close() {
        if (postgres != null) {
            postgres.close();
        }
    }
}
