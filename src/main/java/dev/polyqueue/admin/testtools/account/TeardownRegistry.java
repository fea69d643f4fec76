package dev.polyqueue.admin.testtools.account;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.PollHistory;
import dev.polyqueue.admin.testtools.journal.RequestJournal;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.engine.testtools.ServerState;
import dev.polyqueue.engine.time.AlarmScheduler;
import dev.polyqueue.engine.time.ClockRegistry;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Ends this server's long polls in the accounts whose tests are being torn down, because a consumer stops only when its
 * poll returns. {@link Teardown} chooses the polls. They are found by a sweep, so that a receive pays nothing for this.
 */
public final class TeardownRegistry implements ServerState {

    private static final long SWEEP_MILLIS = 50;
    private static final int MAX_ACCOUNTS = 10_000;

    /** Ends the teardown of a test run that was killed. */
    private static final Duration MAX_TEARDOWN = Duration.ofMinutes(5);

    private final Map<String, Teardown> teardowns = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(MAX_ACCOUNTS)
            .expireAfterWrite(MAX_TEARDOWN)
            .<String, Teardown>build()
            .asMap();

    private final ReceiverRegistry receivers;
    private final History history;
    private final PollHistory polls;
    private final RequestJournal journal;
    private final ClockRegistry clocks;
    private final AlarmScheduler.Alarm nextSweep;

    /** @param sweeper runs the sweeps, which may take too long for an alarm if a history is large */
    TeardownRegistry(
            ReceiverRegistry receivers,
            History history,
            PollHistory polls,
            RequestJournal journal,
            ClockRegistry clocks,
            AlarmScheduler alarms,
            Executor sweeper) {
        this.receivers = receivers;
        this.history = history;
        this.polls = polls;
        this.journal = journal;
        this.clocks = clocks;
        this.nextSweep = alarms.create(clocks.service(), () -> sweeper.execute(this::sweep));
    }

    /** Begins the accounts' teardown. One that has begun goes on, because its own polls must not become consumers'. */
    public void begin(Set<String> accounts) {
        for (String account : accounts) {
            // A class's or a run's teardown follows a reset, which may have come between two of its consumer's polls
            boolean followsReset = history.sinceReset(Set.of(account)).isEmpty();
            teardowns.putIfAbsent(
                    account, new Teardown(now(), longPolls(account::equals), polls.longPolled(account, followsReset)));
        }
        nextSweep.setNoLaterThan(now() + SWEEP_MILLIS);
    }

    /** Lets the accounts' long polls wait in full again, including those that are waiting. */
    public void end(Set<String> accounts) {
        accounts.forEach(teardowns::remove);
    }

    @Override
    public void clear() {
        teardowns.clear();
    }

    private synchronized void sweep() {
        try {
            endPolls();
        } finally {
            if (teardowns.keySet().iterator().hasNext()) { // isEmpty counts expired entries too
                nextSweep.setNoLaterThan(now() + SWEEP_MILLIS);
            }
        }
    }

    private void endPolls() {
        IdentityHashMap<Receive, Teardown> chosen = new IdentityHashMap<>();
        longPolls(teardowns::containsKey).stream()
                .collect(Collectors.groupingBy(poll -> poll.queue().account()))
                .forEach((account, waiting) -> {
                    if (teardowns.get(account) instanceof Teardown teardown) {
                        teardown.toEnd(now(), waiting, new HistoryOutlook(account, history, polls, clocks))
                                .forEach(poll -> chosen.put(poll, teardown));
                    }
                });
        if (!chosen.isEmpty()) {
            // The next test may have begun meanwhile
            receivers.endWaits(
                    poll -> chosen.get(poll) instanceof Teardown teardown
                            && teardown.equals(teardowns.get(poll.queue().account())),
                    this::hideFromChecks);
        }
    }

    private void hideFromChecks(Receive poll) {
        journal.omit(poll);
        polls.interrupted(poll);
    }

    /** Leaves out the polls of triggers, which the server stops by itself. */
    private List<Receive> longPolls(Predicate<String> accounts) {
        return receivers.waitingIn(accounts).stream()
                .filter(poll -> poll.waitMillis() > 0 && !poll.caller().isInternal())
                .toList();
    }

    private long now() {
        return clocks.service().now();
    }
}
