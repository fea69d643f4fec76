package dev.polyqueue.admin.testtools.history;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.engine.message.MessageObserver;
import dev.polyqueue.engine.message.Receive;
import java.util.Collections;
import java.util.Set;

/**
 * Remembers which consumer groups a client or a trigger has ever polled on this server. An SQS or MNS queue is one
 * consumer group. A reset does not clear this, because a consumer that outlives a test may be between two polls.
 */
public final class PollHistory implements MessageObserver {

    /** An entry takes about 100 bytes. */
    private static final int MAX_GROUPS = 50_000;

    /** Has the group's name, because a purge changes its ID. A queue's ID is never reused. */
    private record Group(long queueId, String name) {}

    private final Set<Group> polled = Collections.newSetFromMap(Caffeine.newBuilder()
            .maximumSize(MAX_GROUPS)
            .<Group, Boolean>build()
            .asMap());

    PollHistory() {}

    @Override
    public void polled(Receive request) {
        polled.add(new Group(request.queue().id(), request.consumerGroup().name()));
    }

    /** Whether any of the source's consumer groups has been polled. */
    public boolean hasBeenPolled(InQueue source) {
        return source.consumerGroups().stream()
                .anyMatch(group -> polled.contains(new Group(source.queue().id(), group.name())));
    }
}
