package dev.polyqueue.engine.account;

import dev.polyqueue.engine.time.Clocks;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Remembers the accounts that were created for tests, and the queues that tests have declared, for all servers. */
@Service
@Transactional
public class TestAccountService {

    private final TestAccountRepository repository;
    private final Clocks clocks;

    TestAccountService(TestAccountRepository repository, Clocks clocks) {
        this.repository = repository;
        this.clocks = clocks;
    }

    /**
     * Remembers an account, or replaces its declared queues.
     *
     * @param queues the text of a queue file
     * @param temporary whether a new account is to be deleted when nobody uses it
     */
    public void declare(String account, String queues, boolean temporary) {
        repository.declare(account, queues, temporary, clocks.service().now());
    }

    /** The text of the account's queue file; empty if the account is not remembered. */
    public Optional<String> queues(String account) {
        return repository.queues(account);
    }

    /** Reports that accounts were used a moment ago. */
    public void used(Collection<String> accounts) {
        repository.used(accounts, clocks.service().now());
    }

    /** The temporary accounts whose last reported use was at least so long ago. */
    public List<String> unusedFor(Duration time) {
        return repository.unusedSince(clocks.service().now() - time.toMillis());
    }

    /** Forgets an account. What it owns remains. */
    public void remove(String account) {
        repository.remove(account);
    }
}
