package dev.polyqueue.api.aws.sns.provisioning;

import static dev.polyqueue.api.aws.sns.subscription.attribute.QueuePolicyMode.ENFORCED;
import static dev.polyqueue.api.aws.sns.subscription.attribute.QueuePolicyMode.TRUSTED;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Subscription.Definition;
import dev.polyqueue.engine.topic.Subscription.Draft;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.provisioning.ApiSection.OwnQueues;
import dev.polyqueue.provisioning.TemplateConverter.QueueRoute;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a declared subscription treats the policies of its queues.
 *
 * @param queues the subscribed queue and the dead-letter queue, as far as the declaration names them
 * @param enforced those whose policies must allow the topic
 * @param trusted the others that the files declare. A console request has none
 */
record DeclaredQueueAccess(List<QueueKey> queues, List<QueueKey> enforced, List<QueueKey> trusted) {

    static final DeclaredQueueAccess NO_QUEUES = new DeclaredQueueAccess(List.of(), List.of(), List.of());

    static DeclaredQueueAccess of(Draft draft) {
        List<QueueKey> queues = Stream.concat(
                        key(draft.endpoint().queue(), draft.endpoint().location()),
                        key(
                                draft.definition().deadLetterQueue(),
                                draft.definition().deadLetterLocation()))
                .toList();
        return new DeclaredQueueAccess(queues, List.of(), List.of());
    }

    private static Stream<QueueKey> key(@Nullable String name, Subscription.@Nullable Location location) {
        return name == null || location == null
                ? Stream.empty()
                : Stream.of(new QueueKey(Provider.AWS, location.account(), location.region(), name));
    }

    /** @param subscription where the subscription is declared */
    DeclaredQueueAccess decidedBy(OwnQueues own, Location subscription) {
        Map<Boolean, List<QueueKey>> isChecked = queues.stream()
                .filter(own.isDeclared())
                .collect(Collectors.partitioningBy(
                        queue -> own.checkedRoutes().contains(new QueueRoute(subscription, queue.name()))));
        return new DeclaredQueueAccess(
                queues, isChecked.getOrDefault(true, List.of()), isChecked.getOrDefault(false, List.of()));
    }

    /** The names of the queues in each component, to tell whether the files have changed them. */
    List<List<String>> names() {
        return Stream.of(queues, enforced, trusted)
                .map(keys -> keys.stream().map(QueueKey::name).toList())
                .toList();
    }

    /** Whether no file has decided about an existing subscription, such as one that was made again through the API. */
    boolean isUndecidedIn(Definition subscription) {
        return queues.stream()
                .noneMatch(queue -> TRUSTED.appliesTo(subscription, queue) || ENFORCED.appliesTo(subscription, queue));
    }

    /** A queue stays trusted while the declaration names it, because its own file may only be missing here. */
    Definition applyTo(Definition subscription) {
        // So does a dead-letter queue that the subscription keeps although the declaration no longer has one
        Stream<QueueKey> deadLetters = key(subscription.deadLetterQueue(), subscription.deadLetterLocation());
        List<QueueKey> allTrusted = Stream.concat(queues.stream(), deadLetters)
                .distinct()
                .filter(queue -> !enforced.contains(queue))
                .filter(queue -> trusted.contains(queue) || TRUSTED.appliesTo(subscription, queue))
                .toList();
        return ENFORCED.assign(TRUSTED.assign(subscription, allTrusted), enforced);
    }
}
