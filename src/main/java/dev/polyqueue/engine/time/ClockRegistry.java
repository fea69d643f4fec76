package dev.polyqueue.engine.time;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.polyqueue.engine.concurrent.Futures;
import dev.polyqueue.engine.concurrent.Locks;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The clock of each account. Every clock shows the {@linkplain #service() service time}, which is real time, until a
 * test moves or freezes it. All times stored for a queue or topic come from its account's clock.
 */
@Component
public final class ClockRegistry {

    /** @param frozenAt the time that a frozen clock shows, or null */
    private record Setting(long offset, @Nullable Long frozenAt) {

        private static final Setting NONE = new Setting(0, null);

        long time(long service) {
            return frozenAt == null ? service + offset : frozenAt;
        }

        Setting plus(long millis) {
            return frozenAt == null ? new Setting(offset + millis, null) : new Setting(offset, frozenAt + millis);
        }
    }

    private final Clock service;
    private final Map<String, Setting> settings = new ConcurrentHashMap<>();
    private final List<Consumer<Predicate<String>>> listeners = new CopyOnWriteArrayList<>();
    private final LoadingCache<String, Lock> locks =
            Caffeine.newBuilder().weakValues().executor(Runnable::run).build(_ -> new ReentrantLock(true));

    /** @param service the clock for accounts whose clock was not moved or frozen */
    public ClockRegistry(Clock service) {
        this.service = service;
        service.onChange(() -> notifyListeners(_ -> true));
    }

    public Clock of(String account) {
        return new AccountClock(account);
    }

    /** The time of an account, in epoch milliseconds. */
    public long now(String account) {
        return settings.getOrDefault(account, Setting.NONE).time(service.now());
    }

    /**
     * The real-time clock. Used for accounts whose clock was not moved or frozen, and for anything that belongs to no
     * account.
     */
    public Clock service() {
        return service;
    }

    /** Reads all clocks at once. */
    public Times times() {
        long now = service.now();
        Map<String, Long> own = new HashMap<>();
        settings.forEach((account, setting) -> own.put(account, setting.time(now)));
        return new Times(now, own);
    }

    /**
     * Runs a change of an account's clock, together with the work that must follow it. It first waits for earlier
     * changes of that clock, and for {@link #withStableClocks}.
     *
     * @throws dev.polyqueue.engine.StoreUnavailableException if the wait exceeds {@link Futures#MAX_WAIT}
     */
    public <T> T exclusively(String account, Supplier<T> change) {
        return Locks.holding(locks.get(account), Futures.MAX_WAIT, change);
    }

    /**
     * Runs background work that deletes by the accounts' times, and keeps the moved and frozen clocks from
     * {@linkplain #exclusively changing} meanwhile. It never waits. Clocks that show real time need no lock, because no
     * change can make them earlier than the time that was read.
     *
     * @param work takes the times, and a test that is false for the accounts it must skip because their clocks are
     *     being changed
     */
    public <T> T withStableClocks(BiFunction<Times, Predicate<String>, T> work) {
        Map<String, Lock> held = new HashMap<>();
        try {
            for (String account : Set.copyOf(settings.keySet())) {
                Lock lock = locks.get(account);
                if (lock.tryLock()) {
                    held.put(account, lock);
                }
            }
            Times times = times();
            return work.apply(times, account -> held.containsKey(account) || !times.own.containsKey(account));
        } finally {
            held.values().forEach(Lock::unlock);
        }
    }

    /** An opaque value that changes whenever a test moves, freezes or releases the account's clock. */
    public Object setting(String account) {
        return settings.getOrDefault(account, Setting.NONE);
    }

    /** Whether an account's clock is frozen. */
    public boolean isFrozen(String account) {
        return settings.getOrDefault(account, Setting.NONE).frozenAt != null;
    }

    /**
     * Registers a listener that runs whenever clocks are moved, frozen or released, so that timers can be reset. Its
     * argument matches the affected accounts.
     */
    public void onChange(Consumer<Predicate<String>> listener) {
        listeners.add(listener);
    }

    /** Moves the clock of an account forward, or back with a negative duration. */
    public void advance(String account, Duration by) {
        change(account, setting -> setting.plus(by.toMillis()));
    }

    /** Moves the clock of an account forward until it shows the given time, unless that has passed. */
    public void advanceTo(String account, long time) {
        skipTo(account, time);
        notifyListeners(account::equals);
    }

    /**
     * Like {@link #advanceTo}, but skips notifying the listeners, which is the slow part. Use it for all but the last
     * of many small steps.
     */
    public void skipTo(String account, long time) {
        set(account, setting -> {
            long left = Math.max(0, time - setting.time(service.now()));
            return setting.plus(left);
        });
    }

    /** Freezes the clock of an account at its current time. */
    public void freeze(String account) {
        change(account, setting -> new Setting(setting.offset, setting.time(service.now())));
    }

    /** Lets a frozen clock continue from the time it shows. */
    public void release(String account) {
        long now = service.now();
        change(account, setting -> new Setting(setting.time(now) - now, null));
    }

    /**
     * Sets an account's clock to a saved state.
     *
     * @param leadMillis how far the clock is ahead of real time
     * @param frozenAt the time that a frozen clock shows, or null if it runs
     */
    public void restore(String account, long leadMillis, @Nullable Long frozenAt) {
        change(account, _ -> new Setting(leadMillis, frozenAt));
    }

    /** Returns an account to real time. */
    public void reset(String account) {
        change(account, _ -> Setting.NONE);
    }

    private void change(String account, UnaryOperator<Setting> step) {
        set(account, step);
        notifyListeners(account::equals);
    }

    private void set(String account, UnaryOperator<Setting> step) {
        settings.compute(account, (_, before) -> {
            Setting after = step.apply(before == null ? Setting.NONE : before);
            return after.equals(Setting.NONE) ? null : after;
        });
    }

    private void notifyListeners(Predicate<String> accounts) {
        listeners.forEach(listener -> listener.accept(accounts));
    }

    /**
     * The times of all accounts at one moment, in epoch milliseconds.
     *
     * @param service the time of the accounts that are not in the map
     * @param own the times of the accounts whose clocks were moved or frozen
     */
    public record Times(long service, Map<String, Long> own) {

        public long of(String account) {
            return own.getOrDefault(account, service);
        }

        /** The earliest time that any account's clock shows. */
        public long earliest() {
            return Math.min(service, own.values().stream().min(Long::compare).orElse(service));
        }

        /** The latest time that any account's clock shows. */
        public long latest() {
            return Math.max(service, own.values().stream().max(Long::compare).orElse(service));
        }
    }

    private final class AccountClock implements Clock {

        private final String account;

        AccountClock(String account) {
            this.account = account;
        }

        @Override
        public long now() {
            return ClockRegistry.this.now(account);
        }

        @Override
        public long realMillisUntil(long time) {
            Setting setting = settings.getOrDefault(account, Setting.NONE);
            if (setting.frozenAt == null) {
                return service.realMillisUntil(time - setting.offset);
            }
            return time <= setting.frozenAt ? 0 : Long.MAX_VALUE;
        }

        @Override
        public void onChange(Runnable listener) {
            ClockRegistry.this.onChange(accounts -> {
                if (accounts.test(account)) {
                    listener.run();
                }
            });
        }
    }
}
