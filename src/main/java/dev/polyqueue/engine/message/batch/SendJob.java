package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.message.store.JointWrite;
import dev.polyqueue.engine.queue.Queue;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Stores messages, all or none. See {@link MessageStore#send}. */
final class SendJob extends MessageJob<List<SentMessage>> {

    final List<Queue> queues;
    final List<RoutedMessage> messages;
    final @Nullable JointWrite<?> joint;
    private final Consumer<List<SentMessage>> onCommit;
    private final int rows;
    private final long bytes;
    private final long memory;

    /** Whether its joint write was refused in the current attempt. */
    boolean refused;

    SendJob(
            List<Queue> queues,
            List<RoutedMessage> messages,
            @Nullable JointWrite<?> joint,
            Consumer<List<SentMessage>> onCommit) {
        super(queues.getFirst().id());
        this.queues = queues;
        this.messages = messages;
        this.joint = joint;
        this.onCommit = onCommit;
        int deliveries = joint == null ? 0 : joint.rows();
        long written = joint == null ? 0 : joint.bytes();
        long held = written;
        Set<byte[]> bodies = Collections.newSetFromMap(new IdentityHashMap<>(messages.size()));
        for (RoutedMessage routed : messages) {
            deliveries += routed.recipients().size();
            long size = routed.message().bytes();
            written += size;
            held += bodies.add(routed.message().body()) ? size : 0;
        }
        this.rows = Math.max(1, deliveries);
        this.bytes = written;
        this.memory = held;
    }

    /** The bytes that the job holds in memory. A body that goes to several queues counts once. */
    long memory() {
        return memory;
    }

    @Override
    protected boolean isReachable(LongPredicate reachable) {
        return queues.stream().allMatch(queue -> reachable.test(queue.id()))
                && (joint == null || reachable.test(joint.key()));
    }

    @Override
    protected int rows() {
        return rows;
    }

    @Override
    protected long bytes() {
        return bytes;
    }

    @Override
    void report() {
        if (!refused) {
            if (joint != null) {
                joint.committed().run();
            }
            onCommit.accept(result());
        }
    }
}
