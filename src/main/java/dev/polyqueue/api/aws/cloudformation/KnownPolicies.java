package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.cloudformation.Part.Key;
import dev.polyqueue.provisioning.TemplateConverter.QueueRoute;
import dev.polyqueue.provisioning.TemplateResource.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The declared queues for which the templates tell what a topic may do on AWS. Only their policies are enforced without
 * keys, because dropping a message that AWS would deliver is worse than a warning.
 */
final class KnownPolicies {

    private final Set<Key> queues;

    /** Begins with all declared queues. */
    KnownPolicies(List<Part> parts) {
        this.queues = Part.only(Part.Declared.class, parts)
                .map(Part::key)
                .filter(key -> key.kind() == Kind.QUEUE)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** The subscriptions' routes to these queues. Of several policies for a queue, AWS keeps an arbitrary one. */
    Set<QueueRoute> routes(List<Part> parts) {
        Map<Key, Long> policies =
                Part.only(Part.Policy.class, parts).collect(Collectors.groupingBy(Part::key, Collectors.counting()));
        return Part.only(Part.Child.class, parts)
                .map(Part.Child::entry)
                .flatMap(subscription -> QueueFileWriter.queuesOf(subscription)
                        .map(arn -> new Key(Kind.QUEUE, arn.resource()))
                        .filter(queue -> queues.contains(queue) && policies.getOrDefault(queue, 0L) <= 1)
                        .map(queue -> new QueueRoute(subscription.location(), queue.name())))
                .collect(Collectors.toSet());
    }

    void doubt(Key queue) {
        queues.remove(queue);
    }

    /** For something that may give any queue a policy. */
    void doubtAll() {
        queues.clear();
    }
}
