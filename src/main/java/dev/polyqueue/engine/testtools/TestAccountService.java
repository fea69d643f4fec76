package dev.polyqueue.engine.testtools;

import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.CachedCopies;
import dev.polyqueue.engine.transaction.DatabaseTimeouts;
import dev.polyqueue.engine.transaction.DefinitionLimit;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Stores test accounts and their queue files in the database, so that all servers know them. */
@Service
@Transactional
public class TestAccountService {

    private final TestAccountRepository repository;
    private final ClockRegistry clocks;
    private final DefinitionLimit limit;
    private final QueueService queueService;

    TestAccountService(
            TestAccountRepository repository, ClockRegistry clocks, DefinitionLimit limit, QueueService queueService) {
        this.repository = repository;
        this.clocks = clocks;
        this.limit = limit;
        this.queueService = queueService;
    }

    /**
     * Registers an account or replaces its queue file, and applies that file, all in one transaction. The account's row
     * is locked first, so that simultaneous declarations take turns.
     *
     * @param queues the texts of its queue files, as a JSON array
     * @param templateResources what tests can ask about the template that the file was converted from, in JSON
     * @param temporary whether the account is deleted once it is no longer used; ignored if it is already registered
     * @param apply creates and changes the account's resources. May be called more than once
     */
    @Transactional(timeout = DatabaseTimeouts.WHOLE_QUEUE_SECONDS)
    public void declare(String account, String queues, String templateResources, boolean temporary, Runnable apply) {
        repository.declare(
                account, queues, templateResources, temporary, clocks.service().now());
        limit.checkingAsAWhole(() -> queueService.inBatch(() -> CachedCopies.bypass(apply)));
    }

    /** Runs several reads in one transaction, because starting one costs more than a small read. */
    @Transactional(readOnly = true)
    public <T> T read(Supplier<T> reads) {
        return reads.get();
    }

    /** Returns the text of the queue file of each account that is registered. */
    public Map<String, String> queues(Collection<String> accounts) {
        return repository.queues(accounts);
    }

    /** Returns what was {@linkplain #declare declared} with the queue file; empty if the account is not registered. */
    public Optional<String> templateResources(String account) {
        return repository.templateResources(account);
    }

    /** Records that the accounts were just used. */
    public void markUsed(Collection<String> accounts) {
        repository.markUsed(accounts, clocks.service().now());
    }

    /** Lists the temporary accounts that have been unused for at least the given time. */
    public List<String> unusedFor(Duration time) {
        return repository.unusedSince(clocks.service().now() - time.toMillis());
    }

    /** Unregisters an account, without deleting its queues or topics. */
    public void remove(String account) {
        repository.remove(account);
    }
}
