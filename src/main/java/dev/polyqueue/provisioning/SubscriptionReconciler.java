package dev.polyqueue.provisioning;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.LockedTopic;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Subscription.Draft;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.provisioning.ApiSection.Declared;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Applies the declared subscriptions of one API's topics. It handles a topic's subscriptions together, because reading
 * a topic loads them all.
 *
 * @param topicKind the kind in the IDs of the API's topics
 * @param nameOf identifies a subscription within its topic, as {@link Subscriber#name} does
 * @param titleOf describes a subscription for the log
 * @param noTopic supplies the API's error in case the topic is deleted meanwhile
 */
public record SubscriptionReconciler(
        Provider provider,
        String topicKind,
        Function<Subscription, String> nameOf,
        BiFunction<TopicKey, Subscription, String> titleOf,
        Supplier<? extends RuntimeException> noTopic) {

    /** Keeps each transaction well within its timeout. */
    private static final int MAX_PER_TRANSACTION = 1_000;

    /** A declared subscription. */
    public interface Subscriber extends Declared {

        /** Identifies it within its topic. It is stored, so it must not contain a secret. */
        String name();

        Draft draft(TopicDefinition topic);

        /** Whether the existing subscription must make way for a new one. */
        boolean replaces(Subscription existing, Edits edits);

        Subscription.Definition applyTo(Subscription existing, TopicDefinition topic, Edits edits);

        /** What {@link #applyTo} would change. */
        List<Difference> differences(Subscription existing, TopicDefinition topic, Edits edits);
    }

    public DeclarationId id(TopicKey topic) {
        return DeclarationId.of(topicKind, topic.account(), topic.region(), topic.name());
    }

    /** A topic's subscriptions by the names that declarations give them. */
    public Map<String, Subscription> byName(Topic topic) {
        Map<String, Subscription> subscriptions = new HashMap<>();
        topic.subscriptions().forEach(each -> subscriptions.put(nameOf.apply(each), each));
        return subscriptions;
    }

    /** Creates and changes a topic's subscriptions, and returns the topic. */
    public Topic apply(TopicService topics, Topic topic, List<? extends Subscriber> declared, Reconciler reconciler) {
        Topic current = topic;
        for (int from = 0; from < declared.size(); from += MAX_PER_TRANSACTION) {
            List<? extends Subscriber> some =
                    declared.subList(from, Math.min(declared.size(), from + MAX_PER_TRANSACTION));
            Outcome outcome = topics.edit(topic.key(), locked -> apply(locked, some, reconciler))
                    .orElseThrow(noTopic);
            outcome.reports().forEach(Runnable::run);
            current = outcome.topic();
        }
        return current;
    }

    /** @param reports run after the commit, so that the log has only what has happened */
    private record Outcome(Topic topic, List<Runnable> reports) {}

    private Outcome apply(LockedTopic locked, List<? extends Subscriber> declared, Reconciler reconciler) {
        Topic before = locked.topic();
        TopicDefinition topic = before.definition();
        Map<String, Subscription> present = byName(before);
        List<Subscription> replaced = new ArrayList<>();
        Map<String, Draft> drafts = new LinkedHashMap<>();
        List<Runnable> reports = new ArrayList<>();
        for (Subscriber each : declared) {
            Subscription existing = present.get(each.name());
            Edits edits = reconciler.changes().editsOf(each);
            if (existing == null || each.replaces(existing, edits)) {
                Optional.ofNullable(existing).ifPresent(replaced::add);
                Draft draft = each.draft(topic);
                drafts.put(each.name(), draft);
                present.put(each.name(), unsaved(draft)); // a second file may declare it too
                reports.add(() -> reconciler.reportCreated(each));
            } else if (reconciler.mayChange(each)) {
                List<Difference> differences = each.differences(existing, topic, edits);
                if (!differences.isEmpty()) {
                    Draft draft = new Draft(
                            existing.name(),
                            existing.endpoint(),
                            existing.format(),
                            each.applyTo(existing, topic, edits));
                    drafts.put(each.name(), draft);
                    present.put(each.name(), unsaved(draft));
                }
                Subscription after = present.getOrDefault(each.name(), existing);
                reports.add(
                        () -> reconciler.reportChanged(each, differences, all -> each.differences(after, topic, all)));
            }
        }
        locked.revise(replaced, drafts.values());
        return new Outcome(locked.topic(), reports);
    }

    private static Subscription unsaved(Draft draft) {
        return new Subscription(0, draft.name(), draft.endpoint(), draft.format(), draft.definition(), 0, 0);
    }

    /** Removes the subscriptions that the files once declared, and no longer do. */
    public void removeDropped(TopicService topics, Reconciler reconciler) {
        reconciler.changes().dropped(topicKind).stream()
                .collect(Collectors.groupingBy(DeclarationId::root, LinkedHashMap::new, Collectors.toList()))
                .forEach((topic, dropped) -> {
                    List<String> names = topic.names();
                    topics.find(new TopicKey(provider, names.get(0), names.get(1), names.get(2)))
                            .ifPresent(present -> remove(topics, present, dropped, reconciler));
                });
    }

    private void remove(TopicService topics, Topic topic, List<DeclarationId> dropped, Reconciler reconciler) {
        Map<String, Subscription> present = byName(topic);
        List<Subscription> unwanted = new ArrayList<>();
        for (DeclarationId id : dropped) {
            Subscription subscription = present.get(id.names().get(3));
            if (subscription != null && reconciler.mayRemove(id, titleOf.apply(topic.key(), subscription))) {
                unwanted.add(subscription);
            }
        }
        topics.edit(topic.key(), locked -> {
                    locked.revise(unwanted, List.of());
                    return unwanted;
                })
                .orElse(List.of())
                .forEach(subscription -> reconciler.reportRemoved(titleOf.apply(topic.key(), subscription)));
    }
}
