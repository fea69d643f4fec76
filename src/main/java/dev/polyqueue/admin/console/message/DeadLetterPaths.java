package dev.polyqueue.admin.console.message;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The consumer groups that messages can reach as dead letters. A dead-letter queue can have one of its own. */
final class DeadLetterPaths {

    /** Ends a path that runs in a circle. */
    private static final int MAX_MOVES = 100;

    /** Where each group's dead letters go. Both maps have the groups' IDs as their keys. */
    private final Map<Integer, Integer> targets = new HashMap<>();

    private final Map<Integer, Integer> depths = new HashMap<>();

    DeadLetterPaths(List<Queue> queues) {
        Map<QueueKey, Queue> byKey = queues.stream().collect(Collectors.toMap(Queue::key, queue -> queue));
        for (Queue queue : queues) {
            Optional<ConsumerGroup> inOtherQueue = Optional.ofNullable(
                            queue.settings().redrive())
                    .map(Redrive::deadLetterQueue)
                    .map(name -> byKey.get(queue.key().sibling(name)))
                    .map(Queue::primary);
            for (ConsumerGroup group : queue.consumerGroups()) {
                inOtherQueue
                        .or(() -> queue.deadLetterGroup(group))
                        .ifPresent(target -> targets.put(group.id(), target.id()));
            }
        }
        for (int source : targets.keySet()) {
            List<Integer> path = pathFrom(source);
            for (int moves = 1; moves < path.size(); moves++) {
                depths.merge(path.get(moves), moves, Math::max);
            }
        }
    }

    /** The most moves that can lead a message to a group. It is higher than that of each source. */
    int depthOf(ConsumerGroup group) {
        return depths.getOrDefault(group.id(), 0);
    }

    /** The given groups' IDs, and those of all groups that their messages can reach. */
    Set<Integer> withTargets(Set<Integer> groupIds) {
        return groupIds.stream().flatMap(id -> pathFrom(id).stream()).collect(Collectors.toSet());
    }

    private List<Integer> pathFrom(int groupId) {
        List<Integer> path = new ArrayList<>();
        for (Integer next = groupId; next != null && path.size() <= MAX_MOVES; next = targets.get(next)) {
            path.add(next);
        }
        return path;
    }
}
