package dev.polyqueue.provisioning;

import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Gives each test an empty server, on which it can repeat what a start does with queue files. */
@ExtendWith(OutputCaptureExtension.class)
@ResourceLock(Resources.SYSTEM_OUT)
@Execution(ExecutionMode.SAME_THREAD)
@UsesExclusiveServer
@Slow
abstract class RestartFixture {

    static final String NAMED = "name: shop\n";
    static final String DIFFERS = "differs from its declaration";

    final TestServer server = SharedServer.EXCLUSIVE.get();

    @TempDir
    Path folder;

    private CapturedOutput output;

    @BeforeEach
    void begin(CapturedOutput captured) {
        output = captured;
        emptyServer();
    }

    /** Leaves no problems on the Server screen for other tests. */
    @AfterEach
    void end() {
        forgetRecords();
        start("{}");
    }

    void emptyServer() {
        Http.send(Http.request(server.url() + "/_polyqueue/accounts/default")
                .header("Content-Type", "application/json")
                .DELETE());
        forgetRecords();
    }

    void forgetRecords() {
        server.database().jdbc().update("DELETE FROM applied_file");
    }

    void deleteTrigger(String queue, String function) {
        FunctionService functions = server.bean(FunctionService.class);
        QueueKey key = new QueueKey(Provider.AWS, "000000000000", "us-east-1", queue);
        functions.deleteMapping(
                functions.findMapping(key, function).orElseThrow().id());
    }

    /** Makes each archive whose period is seven days count a message. */
    void fillWeekLongArchives() {
        server.database().jdbc().update("""
                INSERT INTO archive_usage
                SELECT queue.id, 1, 1, 1, archive_ms, 0, 0, 0, consumer_group_id
                FROM queue JOIN consumer_group ON queue.id = queue_id WHERE archive_ms = 604800000""");
    }

    Path file(String name, String text) {
        return QueueFileFixture.file(folder, name, text);
    }

    /** Starts with this text in {@code q.yaml}, and returns what that has logged. */
    String start(String text) {
        return startWith(file("q.yaml", text));
    }

    String startWith(Object... files) {
        int before = output.length();
        QueueFileFixture.restart(server, Stream.of(files).map(Object::toString).collect(Collectors.joining(",")));
        return output.toString().substring(before);
    }

    /** What the Server screen says about the queue files. */
    List<String> problems() {
        return QueueFileFixture.problems(server.url());
    }

    /** Everything in the default accounts, as a queue file. */
    String state() {
        return Http.get(server.url() + "/_polyqueue/queue-file").body();
    }
}
