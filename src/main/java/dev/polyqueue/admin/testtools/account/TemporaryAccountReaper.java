package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.TestAccounts;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.engine.testtools.TestAccountService;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Deletes temporary test accounts that are no longer used, for example because their test run was killed. */
@Component
@ConditionalOnTestTools
class TemporaryAccountReaper {

    private static final Duration MAX_UNUSED = Duration.ofHours(1);

    /**
     * Each server marks the accounts that it has seen within this time as used, so that no other server deletes them.
     */
    private static final Duration RECENT = Duration.ofMinutes(5);

    private final TestAccountService store;
    private final AccountLifecycle lifecycle;
    private final AccountUsageTracker usageTracker;
    private final RequestJournal apis;

    TemporaryAccountReaper(
            TestAccountService store,
            AccountLifecycle lifecycle,
            AccountUsageTracker usageTracker,
            RequestJournal apis) {
        this.store = store;
        this.lifecycle = lifecycle;
        this.usageTracker = usageTracker;
        this.apis = apis;
    }

    @Scheduled(fixedDelay = 60_000, initialDelay = 60_000)
    void deleteUnused() {
        List<String> used = store.unusedFor(RECENT).stream()
                .filter(account -> usageTracker.wasUsedWithin(account, RECENT) || apis.wasUsedWithin(account, RECENT))
                .toList();
        if (!used.isEmpty()) {
            store.markUsed(used);
        }
        for (String account : store.unusedFor(MAX_UNUSED)) {
            lifecycle.delete(new TestAccounts(Set.of(account)));
        }
    }
}
