package dev.polyqueue.testing;

import dev.polyqueue.platform.postgres.EmbeddedPostgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.flywaydb.core.Flyway;

/**
 * The PostgreSQL server that all tests of a run share. It starts on first use; {@link PostgresChoice} says which one it
 * is.
 */
public final class TestPostgres {

    private static final Path DIRECTORY = Path.of("target", "test-postgres");
    private static final AtomicInteger DATABASES = new AtomicInteger();

    private TestPostgres() {}

    /** Creates an empty database. */
    public static TestDatabase newDatabase() {
        if (PostgresChoice.isCitus()) {
            return CitusCluster.get().newDatabase();
        }
        PostgresServer server = PostgresChoice.isContainer() ? InContainer.SERVER : Bundled.SERVER;
        String name = "test_" + DATABASES.incrementAndGet();
        try (Connection connection =
                        DriverManager.getConnection(server.url("postgres"), server.user(), server.password());
                Statement statement = connection.createStatement()) {
            statement.execute("DROP DATABASE IF EXISTS " + name + " WITH (FORCE)"); // left by an earlier run
            statement.execute("CREATE DATABASE " + name + " " + EmbeddedPostgres.DATABASE_OPTIONS);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        return new TestDatabase(name, server.url(name), server.user(), server.password());
    }

    /**
     * Creates a database with Polyqueue's tables, for testing statements without a server. The tables are never
     * distributed, and a wait for a lock fails after ten seconds.
     */
    public static TestDatabase newDatabaseWithTables() {
        return withTables(newDatabase());
    }

    /** Like {@link #newDatabaseWithTables}, in a given empty database. */
    public static TestDatabase withTables(TestDatabase database) {
        Flyway.configure()
                .dataSource(database.url(), database.user(), database.password())
                .placeholders(Map.of("citus", "false"))
                .baselineOnMigrate(true) // Citus has objects in every database
                .baselineVersion("0")
                .load()
                .migrate();
        database.jdbc().execute("ALTER DATABASE " + database.name() + " SET lock_timeout = '10s'");
        return database;
    }

    /** The directory with the unpacked programs of the bundled PostgreSQL. */
    static Path programs() {
        Objects.requireNonNull(Bundled.SERVER, "started, and so unpacked");
        return DIRECTORY.toAbsolutePath().resolve("bin");
    }

    private static final class Bundled {
        static final PostgresServer SERVER = PostgresServer.embedded(DIRECTORY);
    }

    private static final class InContainer {
        static final PostgresServer SERVER = PostgresServer.container();
    }
}
