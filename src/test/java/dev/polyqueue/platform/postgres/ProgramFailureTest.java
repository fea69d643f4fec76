package dev.polyqueue.platform.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ProgramFailureTest {

    private static final Path JAVA =
            Path.of(ProcessHandle.current().info().command().orElseThrow());

    @Test
    void aMissingDllIsNamedWithTheExitCodeAndWhatToInstall() {
        assertThat(ProgramFailure.exited(Path.of("initdb.exe"), -1073741515, ""))
                .hasMessageStartingWith("initdb.exe failed with exit code 0xC0000135")
                .hasMessageContaining("VCRUNTIME140.dll")
                .hasMessageContaining("Microsoft Visual C++ Redistributable");
    }

    @Test
    void anAccessViolationOnWindowsSuggestsTheLatestRuntime() {
        String output = "child process was terminated by exception 0xC0000005";
        String advice = "Install the latest Microsoft Visual C++ Redistributable";

        assertThat(ProgramFailure.exited(Path.of("initdb.exe"), 1, output)).hasMessageContainingAll(output, advice);
        assertThat(ProgramFailure.exited(Path.of("pg_ctl.exe"), -1073741819, ""))
                .hasMessageContainingAll("exit code 0xC0000005", advice);
        assertThat(ProgramFailure.exited(Path.of("initdb.exe"), 1, "terminated by exception 0xC0000142"))
                .hasMessageNotContaining("Visual C++");
        assertThat(ProgramFailure.exited(Path.of("initdb"), 1, output)).hasMessageNotContaining("Visual C++");
    }

    @Test
    void aProgramThatExistsButIsNotFoundIsReportedAsNeedingGlibc() {
        assertThat(ProgramFailure.notStarted(JAVA, "error=2, No such file or directory"))
                .hasMessageContaining("needs glibc");
        assertThat(ProgramFailure.exited(JAVA, 127, "setpriv: failed to execute java: No such file or directory"))
                .hasMessageContaining("needs glibc");
    }

    @Test
    void otherFailuresGetNoAdvice() {
        assertThat(ProgramFailure.exited(Path.of("initdb"), 1, "No space left on device"))
                .hasMessage("initdb failed with exit code 1: No space left on device");
    }
}
