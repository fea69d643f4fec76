package dev.polyqueue.platform.database;

import dev.polyqueue.testing.CitusCluster;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A new cluster migrates before it distributes its tables, so only an upgrade runs migrations on shards. */
@Slow
class CitusStoredFormatsIT {

    @ParameterizedTest
    @MethodSource("dev.polyqueue.platform.database.StoredFormat#all")
    void distributedTablesAreMigrated(StoredFormat format) throws IOException {
        CitusCluster citus = CitusCluster.get();
        TestDatabase database = citus.newPlainDatabase();
        // As the release had it, without the tables that came later
        String distribute = Files.readString(Path.of("db/migration/R__distribute.sql"))
                .replaceFirst(
                        "(ARRAY\\[[^]]*])::regclass\\[]",
                        "array_remove(ARRAY(SELECT to_regclass(listed) FROM unnest($1) AS listed), NULL)");

        StoredFormatsIT.assertOpensWhole(format, database, () -> {
            citus.install(database, citus.workers());
            database.jdbc().execute(distribute.replace("${citus}", "true"));
        });
    }
}
