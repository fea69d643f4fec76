package dev.polyqueue.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.testing.TestServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Runs the tests of the clients that are not in Java. */
class OtherLanguagesIT {

    @Test
    void thePluginForPytestWorks() throws Exception {
        run(
                "python",
                "python3 -c 'import boto3, pytest; assert pytest.version_tuple >= (8,)'",
                "PYTHONPATH=. python3 -B -m pytest -q -p pytest_polyqueue -p no:cacheprovider");
    }

    @Test
    void theModuleForNodeWorks() throws Exception {
        run("node", "node --eval 'process.exit(parseInt(process.versions.node) < 18 ? 1 : 0)'", "node --test");
    }

    /** @param check succeeds if everything is installed */
    private static void run(String client, String check, String tests) throws IOException, InterruptedException {
        assumeTrue(execute(client, check).isEmpty(), check + " fails");
        assertThat(execute(client, tests)).isEmpty();
    }

    /** Returns what a command prints if it fails, else nothing. */
    private static String execute(String client, String command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", command)
                .directory(Path.of("clients", client).toFile())
                .redirectErrorStream(true);
        builder.environment().put("POLYQUEUE_URL", TestServer.shared().url());
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() == 0 ? "" : "exit code " + process.exitValue() + ": " + output;
    }
}
