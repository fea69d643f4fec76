package dev.polyqueue.engine.testtools;

import dev.polyqueue.engine.queue.PauseService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Keeps the database consistent with the account clocks, so that neither a restart nor a return to real time hides
 * messages.
 */
@Service
@Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
public class AccountClockService {

    private final AccountClockRepository repository;
    private final ClockRegistry clocks;
    private final SavedClockTracker tracker;
    private final PauseService pauses;
    private final List<PendingWork> pendingWork;

    AccountClockService(
            AccountClockRepository repository,
            ClockRegistry clocks,
            SavedClockTracker tracker,
            PauseService pauses,
            List<PendingWork> pendingWork) {
        this.pauses = pauses;
        this.tracker = tracker;
        this.repository = repository;
        this.clocks = clocks;
        this.pendingWork = List.copyOf(pendingWork);
    }

    /**
     * Saves an account's clock as showing the given time, in epoch milliseconds. The clock itself may be moved later.
     */
    public void save(String account, long time) {
        SavedClock saved =
                new SavedClock(account, time - clocks.service().now(), clocks.isFrozen(account) ? time : null);
        tracker.untrack(account);
        repository.save(saved);
        TransactionRunner.afterCommit(() -> tracker.track(saved));
    }

    /** Sets all clocks to what the database has saved, and returns the accounts that have a saved clock. */
    public Set<String> restoreAll() {
        Set<String> accounts = new HashSet<>();
        for (SavedClock saved : repository.all()) {
            clocks.restore(saved.account(), saved.leadMillis(), saved.frozenAt());
            tracker.track(saved);
            accounts.add(saved.account());
        }
        clocks.times().own().keySet().stream()
                .filter(account -> !accounts.contains(account))
                .forEach(clocks::reset);
        return accounts;
    }

    /** Deletes all saved clocks. A server without the test tools does this, because it offers no way to reset them. */
    public void forgetAll() {
        // All clocks are locked before any message, as in a batch of writes
        List<SavedClock> removed = repository.all().stream()
                .flatMap(saved -> remove(saved.account()).stream())
                .toList();
        long now = clocks.service().now();
        removed.forEach(saved -> moveBack(saved.account(), now, saved.time(now) - now));
    }

    /**
     * Deletes the saved clock of an account that has returned to real time, and adjusts its stored times. Visible
     * messages stay visible; delays, visibility timeouts, pauses and deduplication intervals keep their remaining time.
     *
     * @param leadMillis how far this server's clock was ahead; if not positive, the saved clock's lead is used
     */
    public void forget(String account, long leadMillis) {
        long now = clocks.service().now();
        long saved = remove(account).map(clock -> clock.time(now) - now).orElse(0L);
        moveBack(account, now, leadMillis > 0 ? leadMillis : saved);
    }

    private Optional<SavedClock> remove(String account) {
        tracker.untrack(account);
        return repository.remove(account);
    }

    private void moveBack(String account, long now, long lead) {
        if (lead > 0) {
            pendingWork.forEach(work -> work.finish(account));
            pauses.moveBack(account, now, lead); // locks the queues before their messages, as a send does
            repository.moveBack(account, now, lead);
        }
    }
}
