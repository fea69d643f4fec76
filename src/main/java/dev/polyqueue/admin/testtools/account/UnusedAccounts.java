package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.admin.testtools.AccountState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Returns accounts to real time for which the test tools were not used for an hour, because a test may have ended without doing so.
 * For the same reason, the store removes their snapshots, and must know which accounts are in use.
 */
final class UnusedAccounts {

    private static final long KEPT_NANOS = TimeUnit.HOURS.toNanos(1);

    private final LongSupplier nanoTime;
    private final Consumer<Set<String>> users;
    private final List<AccountState> states;
    private final Executor aMinuteLater;
    private final Map<String, Long> lastUse = new ConcurrentHashMap<>();
    /** Those that {@link #users} was not told about yet. */
    private final Set<String> usedLately = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean scheduled = new AtomicBoolean();

    /**
     * @param nanoTime like {@link System#nanoTime}
     * @param users is told every minute which accounts were used since
     * @param states what to reset
     * @param aMinuteLater runs tasks with a delay of one minute
     */
    UnusedAccounts(
            LongSupplier nanoTime, Consumer<Set<String>> users, List<AccountState> states, Executor aMinuteLater) {
        this.nanoTime = nanoTime;
        this.users = users;
        this.states = List.copyOf(states);
        this.aMinuteLater = aMinuteLater;
    }

    /** Reports a request for some accounts. */
    void used(Set<String> accounts) {
        accounts.forEach(account -> lastUse.put(account, nanoTime.getAsLong()));
        usedLately.addAll(accounts);
        schedule();
    }

    /** Whether there was a request for an account within some time of at most an hour. */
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
        Set<String> used = Set.copyOf(usedLately);
        usedLately.removeAll(used);
        long now = nanoTime.getAsLong();
        Set<String> unused = lastUse.entrySet().stream()
                .filter(use -> now - use.getValue() >= KEPT_NANOS)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        lastUse.keySet().removeAll(unused);
        if (!lastUse.isEmpty()) {
            schedule();
        }
        if (!unused.isEmpty()) {
            states.forEach(state -> state.reset(unused));
        }
        if (!used.isEmpty()) {
            users.accept(used);
        }
    }
}
