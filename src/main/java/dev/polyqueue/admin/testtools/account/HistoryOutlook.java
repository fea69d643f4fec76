package dev.polyqueue.admin.testtools.account;

import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageCopy;
import dev.polyqueue.admin.testtools.history.PollHistory;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.util.function.SingletonSupplier;

/** One look at an account's unfinished messages. It reads the history, so that a teardown needs no database. */
final class HistoryOutlook implements Teardown.Outlook {

    private final PollHistory polls;
    private final long now;
    private final boolean isFrozen;
    private final SingletonSupplier<List<MessageCopy>> pending;

    HistoryOutlook(String account, History history, PollHistory polls, ClockRegistry clocks) {
        this.polls = polls;
        this.now = clocks.now(account);
        this.isFrozen = clocks.isFrozen(account);
        this.pending = SingletonSupplier.of(() -> MessageCopy.of(history.sinceReset(Set.of(account))).stream()
                .filter(MessageCopy::isPending)
                .toList());
    }

    @Override
    public boolean hasDelayedDue(Receive poll, long millis) {
        return due(poll, millis).anyMatch(copy -> copy.receives() == 0);
    }

    @Override
    public boolean hasInFlightDue(Receive poll, long millis) {
        return due(poll, millis).anyMatch(copy -> copy.receives() > 0);
    }

    private Stream<MessageCopy> due(Receive poll, long millis) {
        return pending.obtain().stream().filter(copy -> {
            long left = copy.last().visibleAt() - now;
            return !isFrozen && left > 0 && left <= millis && isIn(copy, poll);
        });
    }

    @Override
    public boolean hasWorkElsewhere(Receive poll) {
        return pending.obtain().stream()
                .filter(copy -> !(copy.source() instanceof InQueue group) || polls.hasBeenPolled(group))
                .anyMatch(copy -> !isIn(copy, poll));
    }

    private static boolean isIn(MessageCopy copy, Receive poll) {
        return copy.source().identity().equals(new InQueue(poll.queue(), poll.consumerGroup()).identity());
    }
}
