package dev.polyqueue.admin.testtools.account;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Resets an account's clock after an hour without test tool requests, in case its test ended without doing so. */
final class AccountUsageTracker {

    private static final long MAX_UNUSED_NANOS = TimeUnit.HOURS.toNanos(1);

    private final LongSupplier nanoTime;
    private final Consumer<Set<String>> onUnused;
    private final Executor aMinuteLater;
    private final Map<String, Long> lastUse = new ConcurrentHashMap<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /**
     * @param nanoTime like {@link System#nanoTime}
     * @param onUnused resets the clocks of the accounts that have become unused
     * @param aMinuteLater runs tasks with a delay of one minute
     */
    AccountUsageTracker(LongSupplier nanoTime, Consumer<Set<String>> onUnused, Executor aMinuteLater) {
        this.nanoTime = nanoTime;
        this.onUnused = onUnused;
        this.aMinuteLater = aMinuteLater;
    }

    /** Records a request for the accounts. */
    void used(Set<String> accounts) {
        accounts.forEach(account -> lastUse.put(account, nanoTime.getAsLong()));
        schedule();
    }

    /** Whether the account had a request within the given time, which must be at most an hour. */
    boolean wasUsedWithin(String account, Duration time) {
        Long last = lastUse.get(account);
        return last != null && nanoTime.getAsLong() - last < time.toNanos();
    }

    private void schedule() {
        if (scheduled.compareAndSet(false, true)) {
            aMinuteLater.execute(this::check);
        }
    }

    private void check() {
        scheduled.set(false);
        long now = nanoTime.getAsLong();
        Set<String> unused = lastUse.entrySet().stream()
                .filter(use -> now - use.getValue() >= MAX_UNUSED_NANOS)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        lastUse.keySet().removeAll(unused);
        if (!lastUse.isEmpty()) {
            schedule();
        }
        if (!unused.isEmpty()) {
            onUnused.accept(unused);
        }
    }
}
