package dev.polyqueue.engine.account;

import dev.polyqueue.engine.database.DatabaseTimeouts;
import dev.polyqueue.engine.time.Clocks;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Keeps the database consistent with the clocks of accounts, so that neither a restart nor a return to real time hides messages. */
@Service
@Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
public class AccountClockService {

    private final AccountClockRepository repository;
    private final Clocks clocks;
    private final List<PendingWork> pendingWork;

    AccountClockService(AccountClockRepository repository, Clocks clocks, List<PendingWork> pendingWork) {
        this.repository = repository;
        this.clocks = clocks;
        this.pendingWork = List.copyOf(pendingWork);
    }

    /** Saves the clock of an account as it will be when it shows a time, in epoch milliseconds. */
    public void save(String account, long time) {
        repository.save(new SavedClock(account, time - clocks.service().now(), clocks.isFrozen(account) ? time : null));
    }

    /** Sets the clocks of a server that starts to what was saved; returns their accounts. */
    public Set<String> restoreAll() {
        Set<String> accounts = new HashSet<>();
        for (SavedClock saved : repository.all()) {
            clocks.restore(saved.account(), saved.leadMillis(), saved.frozenAt());
            accounts.add(saved.account());
        }
        return accounts;
    }

    /** Forgets all saved clocks, for a server on which nobody could ever return them to real time. */
    public void forgetAll() {
        repository.all().forEach(saved -> forget(saved.account(), 0));
    }

    /**
     * Forgets the saved clock of an account that has returned to real time. What was visible stays visible, and delays,
     * visibility timeouts and deduplication intervals keep the time that they had left.
     *
     * @param leadMillis how far the clock of this server was ahead; if it was not, the saved one counts
     */
    public void forget(String account, long leadMillis) {
        long now = clocks.service().now();
        long saved =
                repository.remove(account).map(clock -> clock.time(now) - now).orElse(0L);
        long lead = leadMillis > 0 ? leadMillis : saved;
        if (lead > 0) {
            pendingWork.forEach(work -> work.finish(account));
            repository.moveBack(account, now, lead);
        }
    }
}
