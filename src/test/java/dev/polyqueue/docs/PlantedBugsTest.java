package dev.polyqueue.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The patches that {@code scripts/examples.sh --bugs} applies, which takes too long to run for every change. */
class PlantedBugsTest {

    private static final Path BUGS = Path.of("scripts", "examples", "bugs");
    private static final Path CHECKS = Path.of("scripts", "examples", "checks");
    private static final String CHANGED_FILE = "--- a/";

    @Test
    void eachPatchIsInTheDirectoryOfTheExampleThatItChanges() throws IOException {
        List<Path> patches;
        try (Stream<Path> files = Files.walk(BUGS)) {
            patches = files.filter(file -> file.toString().endsWith(".patch")).toList();
        }

        assertThat(patches).isNotEmpty().allSatisfy(patch -> {
            Path example = BUGS.relativize(patch).getName(0);
            assertThat(Files.readAllLines(patch))
                    .filteredOn(line -> line.startsWith(CHANGED_FILE))
                    .map(line -> example.resolve(line.substring(CHANGED_FILE.length())))
                    .isNotEmpty()
                    .allMatch(file ->
                            Files.exists(Path.of("examples").resolve(file)) || Files.exists(CHECKS.resolve(file)));
        });
    }
}
