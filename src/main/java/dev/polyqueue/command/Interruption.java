package dev.polyqueue.command;

import dev.polyqueue.platform.log.PrintableText;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Says what Ctrl+C leaves behind. Once it has spoken, the command makes no further change. */
final class Interruption {

    /** How long Ctrl+C waits for the answer to a change, and for the cleanup. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    private final ReentrantLock changing = new ReentrantLock(true);
    private volatile @Nullable String consequence;
    private volatile @Nullable Runnable cleanup;

    static Interruption ofProcess(PrintWriter err) {
        Interruption interruption = new Interruption();
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> {
            interruption.report(err);
            interruption.cleanUp();
        }));
        return interruption;
    }

    /** @param text what an interruption means from now on; null for nothing */
    void explain(@Nullable String text) {
        consequence = text;
    }

    /** @param action runs when the process ends, while the command may still be working; null for none */
    void cleanUpWith(@Nullable Runnable action) {
        cleanup = action;
    }

    /**
     * Makes a change, for whose answer an interruption waits briefly.
     *
     * @param unanswered what an interruption means until the answer is there
     * @param answered what it means afterwards
     */
    <T> T during(String unanswered, Supplier<T> change, Function<T, String> answered) {
        changing.lock();
        try {
            explain(unanswered);
            T answer = change.get();
            explain(answered.apply(answer));
            return answer;
        } finally {
            changing.unlock();
        }
    }

    /** Uses another thread, because a write to a pipe that nobody reads never returns. */
    private void cleanUp() {
        Runnable action = cleanup;
        if (action != null) {
            try {
                Thread.ofPlatform().daemon().start(action).join(MAX_WAIT);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Keeps the lock, because the process is ending. */
    private void report(PrintWriter err) {
        boolean isAnswered;
        try {
            isAnswered = changing.tryLock(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            isAnswered = false;
        }
        String text = consequence;
        if (text != null) {
            err.println();
            ("Interrupted" + (isAnswered ? ". " : " while the server was not answering. ") + text)
                    .lines()
                    .map(PrintableText::escape)
                    .forEach(err::println);
        }
    }
}
