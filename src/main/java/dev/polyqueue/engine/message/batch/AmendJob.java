package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.message.attempt.Amendment;
import dev.polyqueue.engine.message.fifo.MessageGroupKey;
import java.util.List;
import java.util.stream.Stream;

/** Amends the attempts of messages in one queue. */
final class AmendJob extends MessageJob<List<Amendment.Result>> {

    final List<Amendment> amendments;

    /** @param amendments at least one */
    AmendJob(List<Amendment> amendments) {
        super(amendments.getFirst().address().queueId());
        this.amendments = amendments;
    }

    boolean isFifo() {
        return amendments.getFirst().messageGroup().isPresent();
    }

    Stream<MessageGroupKey> messageGroups() {
        return amendments.stream().flatMap(each -> each.messageGroup().stream());
    }

    /** A locked dead-letter queue must not hold up a batch of its source. */
    @Override
    protected boolean expectsLockWait() {
        return amendments.getFirst().hasMoved();
    }

    @Override
    protected int rows() {
        return amendments.size();
    }
}
