package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.admin.testtools.history.PollHistory;
import dev.polyqueue.engine.message.Receive;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which of an account's long polls to end while a test is being torn down. Times are real milliseconds. Not
 * thread-safe.
 *
 * <p>A poll that was already waiting is a consumer's, and ends. A later poll may be a consumer's next one, or the
 * teardown's own, and nothing in the request tells which. So it ends only while no message is on its way to it, and the
 * less its queue looks like a consumer's, the longer it waits for one that the server cannot foresee.
 */
final class Teardown {

    /** Lets the teardown tell its consumer to stop first. A quicker one disturbs no consumer that outlives the test. */
    static final long HEAD_START = 100;

    /** Keeps a consumer from spinning, and covers the moment between a delete and the send that follows it. */
    static final long SHORT_WAIT = 200;

    static final long LONG_WAIT = 5_000;

    /** What the server knows about the account's messages. */
    interface Outlook {

        /** Whether the poll's consumer group has a delayed message that becomes visible in this time. */
        boolean hasDelayedDue(Receive poll, long millis);

        /** Whether it has an in-flight message whose visibility timeout ends in this time. */
        boolean hasInFlightDue(Receive poll, long millis);

        /** Whether another consumer group or a topic has an unfinished message, which may lead to one for the poll. */
        boolean hasWorkElsewhere(Receive poll);
    }

    /** @param quietSince since when no message has been on its way to the poll */
    private record Wait(boolean predatesTeardown, long since, long quietSince) {}

    private final Set<Object> withConsumer;
    private final Set<Object> longPolled;
    private IdentityHashMap<Receive, Wait> waits = new IdentityHashMap<>();

    /** @param longPolled the {@linkplain PollHistory#key consumer groups} that were long-polled during the test */
    Teardown(long now, List<Receive> waiting, Set<Object> longPolled) {
        this.withConsumer = waiting.stream().map(PollHistory::key).collect(Collectors.toSet());
        this.longPolled = new HashSet<>(longPolled);
        this.longPolled.addAll(withConsumer);
        waiting.forEach(poll -> waits.put(poll, new Wait(true, now, now)));
    }

    /** Returns those of the waiting polls that should end now. A poll counts from the first call that has it. */
    List<Receive> toEnd(long now, List<Receive> waiting, Outlook outlook) {
        IdentityHashMap<Receive, Wait> current = new IdentityHashMap<>();
        for (Receive poll : waiting) {
            Wait wait = waits.getOrDefault(poll, new Wait(false, now, now));
            boolean expects = !wait.predatesTeardown && expectsMessage(poll, now - wait.since, outlook);
            current.put(poll, expects ? new Wait(false, wait.since, now) : wait);
        }
        waits = current;
        return waiting.stream()
                .filter(poll -> current.get(poll) instanceof Wait wait && now - wait.quietSince >= patience(poll, wait))
                .toList();
    }

    /**
     * An unfinished message may just be one that the test has left behind, such as a failed one. It must not hold up a
     * consumer for long.
     */
    private boolean expectsMessage(Receive poll, long waited, Outlook outlook) {
        Object group = PollHistory.key(poll);
        long left = poll.waitMillis() - waited;
        if (outlook.hasDelayedDue(poll, left)) {
            return true;
        }
        if (longPolled.contains(group)) {
            return outlook.hasInFlightDue(poll, Math.min(left, LONG_WAIT - waited))
                    || !withConsumer.contains(group) && waited < LONG_WAIT && outlook.hasWorkElsewhere(poll);
        }
        return outlook.hasInFlightDue(poll, left) || outlook.hasWorkElsewhere(poll);
    }

    private long patience(Receive poll, Wait wait) {
        if (wait.predatesTeardown) {
            return HEAD_START;
        }
        return longPolled.contains(PollHistory.key(poll)) ? SHORT_WAIT : LONG_WAIT;
    }
}
