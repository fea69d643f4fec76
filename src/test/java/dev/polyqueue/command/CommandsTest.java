package dev.polyqueue.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.platform.settings.Usage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandsTest {

    @ParameterizedTest
    @ValueSource(strings = {"validate", "backup", "restore", "lease", "status", "stop", "prepare"})
    void everyCommandHasItsOwnHelpAndIsInTheMainOne(String command) {
        assertThat(CommandRun.of(command, "--help").expect(0)).startsWith("Usage: java -jar polyqueue.jar " + command);
        assertThat(Usage.answer(new String[] {"--help"})).containsPattern("(?m)^  (\\w+, )?" + command);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            valdiate q.yaml        | Unknown command valdiate. Did you mean validate?
            validate q.yaml --hlep | Unknown option --hlep. Did you mean --help?
            validate               | Missing required parameter: '<file>'
            backup one two         | Unexpected argument two
            stop all               | Unexpected argument all
            """)
    void wrongArgumentsAreRefusedInOneLine(String line, String reason) {
        assertThat(CommandRun.of((Object[]) line.split(" ")).expect(2))
                .startsWith(reason)
                .contains(" --help")
                .hasLineCount(1);
    }
}
