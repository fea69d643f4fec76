package dev.polyqueue.junit;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Keeps ending an account's long polls by advancing its clock, until this object is closed. A stopping consumer waits
 * for its current poll, which would add up to 30 seconds to a test run.
 */
final class LongPollEnder implements AutoCloseable {

    private static final System.Logger log = System.getLogger(Polyqueue.class.getName());

    /** The longest poll that any API allows. */
    private static final Duration LONGEST_POLL = Duration.ofSeconds(30);

    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration MAX_CLOSE = Duration.ofSeconds(10);

    private final Polyqueue account;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread =
            Thread.ofPlatform().name("polyqueue-long-polls").daemon().unstarted(this::run);

    private LongPollEnder(Polyqueue account) {
        this.account = account;
    }

    static LongPollEnder start(Polyqueue account) {
        LongPollEnder ender = new LongPollEnder(account);
        ender.thread.start();
        return ender;
    }

    private void run() {
        try {
            while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                account.advance(LONGEST_POLL);
            }
        } catch (InterruptedException | RuntimeException e) {
            log.log(Level.DEBUG, "Cannot end long polls early, so they will time out", e);
        }
    }

    /** Does not set the clock back. */
    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join(MAX_CLOSE.toMillis());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
