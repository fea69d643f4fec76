package dev.polyqueue.api.aws.sqs.provisioning;

import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.queue.DeadLetterCandidate;
import dev.polyqueue.api.aws.sqs.queue.Forwarding;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Checks the references between queues: dead-letter queues, {@code copyTo} and {@code moveTo}.
 *
 * @param queues the declared queues
 */
record References(Map<QueueKey, DeclaredQueue> queues) {

    /** Runs the checks that need no database. A dead-letter queue that is not declared is assumed to exist. */
    void check(Problems problems) {
        for (DeclaredQueue queue : queues.values()) {
            DeadLetterCandidate other = new DeadLetterCandidate(queue.kind(), Map.of());
            checkDeadLetterQueue(queue, key -> declared(key).or(() -> Optional.of(other)), problems);
        }
        checkForCycles("the dead-letter queues", DeclaredQueue::deadLetterLocations, this::deadLetterQueues, problems);
        checkForCycles(
                "copyTo and moveTo", DeclaredQueue::destinationLocations, key -> destinations(key, Map.of()), problems);
    }

    /**
     * Checks that every referenced queue is declared or exists, and that no cycle runs through existing queues.
     *
     * @param server finds the existing queues
     * @param isAssumed tells whether a queue that is not found can pass
     */
    void check(
            Function<QueueKey, Optional<Queue>> server, BiPredicate<Location, QueueKey> isAssumed, Problems problems) {
        Function<QueueKey, Optional<DeadLetterCandidate>> targets = key -> declared(key)
                .or(() -> server.apply(key)
                        .map(found -> new DeadLetterCandidate(
                                found.kind(), found.definition().attributes())));
        for (DeclaredQueue queue : queues.values()) {
            QueueKey target = queue.deadLetterQueue();
            if (target != null
                    && (targets.apply(target).isPresent() || !isAssumed.test(queue.redriveLocation(), target))) {
                checkDeadLetterQueue(queue, targets, problems);
            }
            queue.destinations().forEach((forwarding, destination) -> {
                QueueKey key = queue.key().sibling(destination.name());
                if (!destination.name().isEmpty()
                        && !queues.containsKey(key)
                        && server.apply(key).isEmpty()
                        && !isAssumed.test(destination.location(), key)) {
                    problems.add(destination.location(), missing(forwarding.key(), key));
                }
            });
        }
        Function<QueueKey, List<QueueKey>> next = key -> destinations(
                key,
                server.apply(key)
                        .map(queue -> Forwarding.of(queue.definition()))
                        .orElse(Map.of()));
        checkForCycles("copyTo and moveTo", DeclaredQueue::destinationLocations, next, problems);
    }

    private static String missing(String role, QueueKey queue) {
        return "the " + role + " queue " + queue.name()
                + " does not exist in this account and region; declare or create it";
    }

    private Optional<DeadLetterCandidate> declared(QueueKey key) {
        return Optional.ofNullable(queues.get(key)).map(DeclaredQueue::target);
    }

    private static void checkDeadLetterQueue(
            DeclaredQueue queue, Function<QueueKey, Optional<DeadLetterCandidate>> targets, Problems problems) {
        QueueKey target = queue.deadLetterQueue();
        if (target == null) {
            return;
        }
        if (targets.apply(target).isEmpty()) {
            problems.add(queue.redriveLocation(), missing("dead-letter", target));
            return;
        }
        try {
            queue.checkDeadLetterQueue(targets);
        } catch (AwsException refused) { // its message repeats the whole policy
            String reason = String.valueOf(refused.getMessage())
                    .replaceFirst("^.*Reason: ", "")
                    .replaceFirst("\\.+$", "");
            problems.add(queue.redriveLocation(), "dead-letter queue " + target.name() + ": " + reason);
        }
    }

    /**
     * Reports each cycle once, at the queue that is declared first.
     *
     * @param locations returns the queues that a declaration refers to, with the locations where it does
     * @param next returns the queues that a queue refers to, which may be on the server only
     */
    private void checkForCycles(
            String what,
            Function<DeclaredQueue, Map<QueueKey, Location>> locations,
            Function<QueueKey, List<QueueKey>> next,
            Problems problems) {
        Set<QueueKey> reported = new HashSet<>();
        Map<QueueKey, List<QueueKey>> known = new HashMap<>(); // a long chain is followed from each of its queues
        for (DeclaredQueue queue : queues.values()) {
            Map<QueueKey, Location> own = locations.apply(queue);
            if (!own.isEmpty() && !reported.contains(queue.key())) {
                List<QueueKey> cycle = cycle(queue.key(), key -> known.computeIfAbsent(key, next));
                reported.addAll(cycle);
                if (!cycle.isEmpty()) {
                    String names = cycle.stream().map(QueueKey::name).collect(Collectors.joining(" -> "));
                    problems.add(own.getOrDefault(cycle.get(1), queue.location()), what + " form a cycle: " + names);
                }
            }
        }
    }

    /** The shortest cycle from a queue back to itself; empty if there is none. */
    private static List<QueueKey> cycle(QueueKey start, Function<QueueKey, List<QueueKey>> next) {
        Map<QueueKey, QueueKey> reachedFrom = new HashMap<>();
        Deque<QueueKey> reached = new ArrayDeque<>(List.of(start));
        while (!reached.isEmpty()) {
            QueueKey last = reached.remove();
            for (QueueKey queue : next.apply(last)) {
                if (queue.equals(start)) {
                    Deque<QueueKey> cycle = new ArrayDeque<>(List.of(start));
                    for (QueueKey step = last; step != null; step = reachedFrom.get(step)) {
                        cycle.addFirst(step);
                    }
                    return List.copyOf(cycle);
                }
                if (reachedFrom.putIfAbsent(queue, last) == null) {
                    reached.add(queue);
                }
            }
        }
        return List.of();
    }

    private List<QueueKey> deadLetterQueues(QueueKey queue) {
        DeclaredQueue declared = queues.get(queue);
        return declared == null
                ? List.of()
                : List.copyOf(declared.deadLetterLocations().keySet());
    }

    /** @param onServer the destinations that the queue has on the server. Those in the files take precedence */
    private List<QueueKey> destinations(QueueKey queue, Map<Forwarding, String> onServer) {
        Map<Forwarding, String> names = new EnumMap<>(Forwarding.class);
        names.putAll(onServer);
        DeclaredQueue declared = queues.get(queue);
        if (declared != null) {
            names.putAll(declared.destinationNames());
        }
        return names.values().stream()
                .filter(name -> !name.isEmpty())
                .map(queue::sibling)
                .toList();
    }

    /**
     * Returns the declared queues, each after those that it refers to. If the references form a cycle, each queue still
     * follows its dead-letter queue, which must be created first.
     */
    List<DeclaredQueue> targetsFirst() {
        return targetsFirst(targetsFirst(queues.values(), key -> destinations(key, Map.of())), this::deadLetterQueues);
    }

    private List<DeclaredQueue> targetsFirst(Collection<DeclaredQueue> order, Function<QueueKey, List<QueueKey>> next) {
        Set<QueueKey> visited = new HashSet<>();
        List<DeclaredQueue> sorted = new ArrayList<>();
        order.forEach(queue -> add(queue.key(), next, visited, sorted));
        return sorted;
    }

    private void add(
            QueueKey queue,
            Function<QueueKey, List<QueueKey>> next,
            Set<QueueKey> visited,
            List<DeclaredQueue> sorted) {
        DeclaredQueue declared = queues.get(queue);
        if (declared != null && visited.add(queue)) {
            next.apply(queue).forEach(target -> add(target, next, visited, sorted));
            sorted.add(declared);
        }
    }
}
