package dev.polyqueue.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.platform.settings.Usage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class CommandsTest {

    static Stream<String> commands() {
        return Stream.concat(Commands.NAMES.stream(), Stream.of("lease", "status", "stop", "prepare"));
    }

    @Test
    void theImagePassesOnEveryCommandButTheLaunchers() throws IOException {
        String list = Files.readString(Path.of("docker/docker-entrypoint.sh")).split("\ncommands='|'\nif ")[1];

        assertThat(list.split("\\|")).containsExactlyInAnyOrderElementsOf(Commands.NAMES);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyCommandHasItsOwnHelpAndIsInTheMainOne(String command) {
        assertThat(CommandRun.of(command, "--help").expect(0)).startsWith("Usage: java -jar polyqueue.jar " + command);
        assertThat(Usage.answer(new String[] {"--help"})).containsPattern("(?m)^  ([\\w-]+, )*" + command);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --url=http://me:hunter2@localhost:9 | must not contain a login
            --url=localhost:9?hunter2           | must be like https://
            --password=hunter2                  | Unknown option --password
            --user=me:hunter2                   | must not contain a colon
            --user=me                           | There is no password for me
            """)
    void aPasswordIsNeitherTakenFromAnArgumentNorRepeated(String option, String reason, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("q.yaml"), "{}");

        assertThat(CommandRun.of(Map.of("POLYQUEUE_URL", "http://localhost:9"), null, "plan", file, option)
                        .expect(1))
                .contains(reason)
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            valdiate q.yaml        | Unknown command valdiate. Did you mean validate?
            validate q.yaml --hlep | Unknown option --hlep. Did you mean --help?
            validate               | Name the files to check
            apply q.yaml --ulr=x   | Unknown option --ulr. Did you mean --url?
            apply q --password=x   | Unknown option --password.
            backup one two         | Unexpected argument two
            redirve orders         | Unknown command redirve. Did you mean redrive?
            delete                 | Missing required parameter
            find --since 24        | Invalid value for option '--since': '24' is not a time like 24h
            stop all               | Unexpected argument all
            """)
    void wrongArgumentsAreRefusedInOneLine(String line, String reason) {
        assertThat(CommandRun.of((Object[]) line.split(" ")).expect(2))
                .startsWith(reason)
                .contains(" --help")
                .hasLineCount(1);
    }
}
