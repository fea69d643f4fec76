package dev.polyqueue.engine.testtools;

import dev.polyqueue.engine.citus.AnyNode;
import dev.polyqueue.engine.time.ClockGuard;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Remembers the saved clocks that this server uses, and follows when another server changes or resets one. */
@Service
class SavedClockTracker implements ClockGuard {

    private final AccountClockRepository repository;
    private final ClockRegistry clocks;
    private final TransactionRunner transactions;
    private final TransactionTemplate separately;

    /** Each account's row as this server last read or wrote it. */
    private final Map<String, SavedClock> known = new ConcurrentHashMap<>();

    SavedClockTracker(
            AccountClockRepository repository,
            ClockRegistry clocks,
            TransactionRunner transactions,
            PlatformTransactionManager manager) {
        this.repository = repository;
        this.clocks = clocks;
        this.transactions = transactions;
        this.separately = new TransactionTemplate(manager);
        separately.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    }

    /** Notes a committed row that this server's clock follows. */
    void track(SavedClock saved) {
        known.put(saved.account(), saved);
    }

    /** Must precede this server's own change of the row, which would otherwise look like another's. */
    void untrack(String account) {
        known.remove(account);
    }

    @Override
    public void hold(Predicate<String> accounts) {
        List<SavedClock> expected = known.values().stream()
                .filter(clock -> accounts.test(clock.account()))
                .toList();
        if (expected.isEmpty()) {
            return;
        }
        Map<String, SavedClock> saved = new HashMap<>();
        read(expected.stream().map(SavedClock::account).toList()).forEach(clock -> saved.put(clock.account(), clock));
        for (SavedClock before : expected) {
            SavedClock now = saved.get(before.account());
            if (before.equals(now)) {
                continue;
            }
            // Atomic, so that a concurrent caller returns only when the clock is up to date
            known.computeIfPresent(before.account(), (account, current) -> {
                if (!current.equals(before)) {
                    return current;
                }
                if (now == null) {
                    clocks.reset(account);
                } else {
                    clocks.restore(account, now.leadMillis(), now.frozenAt());
                }
                return now;
            });
        }
    }

    /** On Citus, only the coordinator has the table. */
    private List<SavedClock> read(List<String> accounts) {
        return AnyNode.isAllowed()
                ? AnyNode.suspend(() -> Objects.requireNonNull(separately.execute(_ -> repository.hold(accounts))))
                : repository.hold(accounts);
    }

    /** For the work that holds no clock, such as counts. */
    @Scheduled(fixedDelay = 1_000, initialDelay = 1_000)
    void follow() {
        if (!known.isEmpty()) {
            transactions.call(() -> {
                hold(_ -> true);
                return true;
            });
        }
    }
}
