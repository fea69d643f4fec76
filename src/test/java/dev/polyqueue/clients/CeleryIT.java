package dev.polyqueue.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.polyqueue.testing.Extended;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestEnvironment;
import dev.polyqueue.testing.Walkthrough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Celery polls with a user agent that resembles a browser's. The Python client's tests run it without keys. */
@Extended
class CeleryIT {

    private static final String HOST = "queues.elsewhere.example";

    private static final String APPLICATION = """
            from celery import Celery

            app = Celery("tasks", broker="sqs://123456789012:secret@%s:9324")
            app.conf.task_default_queue = "%s"

            @app.task(name="greet")
            def greet(name):
                print(f"Hello, {name}")

            greet.delay("Celery")
            app.worker_main(["worker", "--concurrency=1"])
            """;

    @TempDir
    Path directory;

    @Test
    void withKeysAWorkerRunsATaskUnderAHostNameThatIsNotAllowed() throws Exception {
        assumeTrue(Walkthrough.works("python3 -c 'import celery, pycurl'"), "celery[sqs] is not installed");
        String url = SharedServer.SIGNED.get().url();
        String[] browser = {"Host", HOST, "User-Agent", "Mozilla/5.0", "Accept-Language", "en"};
        assertThat(Http.send(Http.request(url + "/?Action=ListQueues").headers(browser))
                        .body())
                .contains("POLYQUEUE_ALLOWED_HOSTS");

        Path log = directory.resolve("log");
        ProcessBuilder builder = TestEnvironment.process(
                        "python3", "-u", "-c", APPLICATION.formatted(HOST, UUID.randomUUID()))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("http_proxy", url); // leads to the server, although the name does not resolve
        Process worker = builder.start();
        try {
            await().until(() -> Files.readString(log), text -> text.contains("Hello, Celery") || !worker.isAlive());
            assertThat(log).content().contains("Hello, Celery");
        } finally {
            worker.descendants().forEach(ProcessHandle::destroyForcibly);
            worker.destroyForcibly();
        }
    }
}
