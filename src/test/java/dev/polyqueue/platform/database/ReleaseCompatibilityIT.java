package dev.polyqueue.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestEnvironment;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the lines of the release workflow that decide whether the previous release can use the new schema. */
@Slow
@EnabledOnOs(OS.LINUX)
class ReleaseCompatibilityIT {

    /** Commits the migrations of two releases. Each made-up one admits only the version before it. */
    private static final String RELEASES = """
            mkdir -p all db/migration
            cp "$1"/V[1-4]__* all
            echo "INSERT INTO schema_compatibility VALUES ('5', '4');" > all/V5__next.sql
            echo "INSERT INTO schema_compatibility VALUES ('6', '5');" > all/V6__last.sql
            git init -q
            for last in "$2" "$3"; do
              cp all/V[1-"$last"]__* db/migration
              git add db
              git -c user.name=test -c user.email=test@example.com commit -q --allow-empty -m release
            done
            previous=HEAD~
            """;

    @ParameterizedTest
    @CsvSource({"1, 2, true", "2, 3, false", "3, 4, true", "4, 4, false", "4, 5, false", "4, 6, true"})
    void aReleaseIsCompatibleIfEachNewMigrationAdmitsThePreviousOne(
            String from, String to, String incompatible, @TempDir Path directory) throws Exception {
        String workflow = Files.readString(Path.of(".github/workflows/release.yml"));
        int start = workflow.indexOf("incompatible=false");
        String script = RELEASES + workflow.substring(start, workflow.indexOf("mvn ", start)) + "echo $incompatible";
        String migrations = Path.of("db/migration").toAbsolutePath().toString();

        Process bash = TestEnvironment.process(List.of("bash", "-ec", script, "bash", migrations, from, to))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualToIgnoringNewLines(incompatible);
    }
}
