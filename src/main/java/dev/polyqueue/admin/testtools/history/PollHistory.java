package dev.polyqueue.admin.testtools.history;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.admin.testtools.AccountState;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.Collections;
import java.util.Set;

/**
 * Remembers which consumer groups a client or a trigger has polled on this server. An SQS or MNS queue is one consumer
 * group. A reset does not clear a client's polls, because a consumer that outlives a test may be between two of them.
 * It does clear a trigger's, because the server knows whether that still exists.
 */
public final class PollHistory implements MessageObserver, AccountState {

    /** An entry takes about 100 bytes. */
    private static final int MAX_GROUPS = 50_000;

    /** Has the group's name, because a purge changes its ID. A queue's ID is never reused. */
    private record Group(String account, long queueId, String name) {

        Group(Queue queue, ConsumerGroup group) {
            this(queue.account(), queue.id(), group.name());
        }
    }

    private final Set<Group> byClients = boundedSet();
    private final Set<Group> byTriggers = boundedSet();

    PollHistory() {}

    private static Set<Group> boundedSet() {
        return Collections.newSetFromMap(Caffeine.newBuilder()
                .maximumSize(MAX_GROUPS)
                .<Group, Boolean>build()
                .asMap());
    }

    @Override
    public void polled(Receive request) {
        (request.caller().isInternal() ? byTriggers : byClients)
                .add(new Group(request.queue(), request.consumerGroup()));
    }

    /** Whether any of the source's consumer groups has been polled. */
    public boolean hasBeenPolled(InQueue source) {
        return source.consumerGroups().stream()
                .map(group -> new Group(source.queue(), group))
                .anyMatch(group -> byClients.contains(group) || byTriggers.contains(group));
    }

    @Override
    public void reset(Set<String> accounts) {
        byTriggers.removeIf(group -> accounts.contains(group.account));
    }
}
