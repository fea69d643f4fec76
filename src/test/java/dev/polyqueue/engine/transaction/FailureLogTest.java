package dev.polyqueue.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.testing.LogCapture;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.transaction.CannotCreateTransactionException;

class FailureLogTest {

    @RegisterExtension
    final LogCapture log = new LogCapture(FailureLogTest.class);

    private long now;
    private final FailureLog failures = new FailureLog(FailureLogTest.class, () -> now);

    @Test
    void aFuturesFailureIsLoggedWithItsStackTrace() {
        CompletableFuture<String> failing = new CompletableFuture<>();
        failures.watch(CompletableFuture.completedFuture(""), "Cannot serve {}", "a");
        failures.watch(failing.thenApply(String::strip), "Cannot serve {}", "b");

        failing.completeExceptionally(new IllegalStateException("a bug"));

        assertThat(log.warningsWithStackTrace()).containsExactly("Cannot serve b: a bug");
    }

    @Test
    void eachKindOfFailureIsAWarningOnceAMinute() {
        for (int second = 0; second < 90; second++) {
            now = TimeUnit.SECONDS.toNanos(second);
            failures.log(new IllegalStateException("x"), "Cannot push {}", second);
            failures.log(new IllegalArgumentException("y"), "Cannot push {}", second);
            failures.log(new IllegalStateException("x"), "Cannot count {}", second);
        }

        assertThat(log.warningsWithStackTrace())
                .containsExactly(
                        "Cannot push 0: x",
                        "Cannot push 0: y",
                        "Cannot count 0: x",
                        "Cannot push 60: x",
                        "Cannot push 60: y",
                        "Cannot count 60: x");
    }

    @Test
    void aStatementThatTimesOutIsAWarning() {
        failures.log(new IllegalStateException("slow", new SQLException("statement timeout", "57014")), "Cannot count");
        failures.log(new StoreUnavailableException(new SQLException("lock timeout", "55P03")), "Cannot expire");

        assertThat(log.lines()).hasSize(2).allMatch(line -> line.startsWith("WARN"));
    }

    @Test
    void outagesShutdownsOverloadAndRefusalsAreNoWarnings() {
        List.of(
                        new SQLException("Connection refused", "08001"),
                        new StoreUnavailableException(new SQLException("disk full", "53100")),
                        StoreUnavailableException.timedOut(),
                        new CannotCreateTransactionException("", new IllegalStateException("closed")),
                        new OverloadedException(),
                        new RejectedExecutionException(),
                        new CancellationException(),
                        AwsError.SERVICE_UNAVAILABLE.exception())
                .forEach(expected -> failures.log(new CompletionException(expected), "Cannot push"));

        assertThat(log.lines()).noneMatch(line -> line.startsWith("WARN"));
    }
}
