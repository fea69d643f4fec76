package dev.polyqueue.provisioning;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Subscription.Draft;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.engine.topic.WaitingPushes;
import dev.polyqueue.provisioning.ApiSection.Declared;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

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

    /**
     * Creates and changes a topic's subscriptions.
     *
     * @param planned the definition that the topic will have, for a plan, which has neither created nor changed it
     * @return the subscriptions by name as they are afterwards, or would be; empty if none are declared
     */
    public Map<String, Subscription> apply(
            TopicService topics,
            TopicKey key,
            Supplier<TopicDefinition> planned,
            List<? extends Subscriber> all,
            Reconciler reconciler) {
        List<? extends Subscriber> declared =
                all.stream().filter(each -> !reconciler.skips(each)).toList();
        Map<String, Subscription> after = Map.of();
        if (reconciler.isPlan() && !declared.isEmpty()) {
            Optional<Topic> topic = topics.find(key);
            Function<Subscription, @Nullable String> losses = losses(topics, topic, reconciler);
            return compare(key, planned.get(), topic.map(this::byName).orElse(Map.of()), declared, losses, reconciler)
                    .report();
        }
        for (int from = 0; from < declared.size(); from += MAX_PER_TRANSACTION) {
            List<? extends Subscriber> some =
                    declared.subList(from, Math.min(declared.size(), from + MAX_PER_TRANSACTION));
            after = topics.edit(key, locked -> {
                        Topic topic = locked.topic();
                        Outcome outcome = compare(key, topic.definition(), byName(topic), some, _ -> null, reconciler);
                        locked.revise(outcome.replaced(), outcome.drafts());
                        return outcome;
                    })
                    .orElseThrow(noTopic)
                    .report();
        }
        return after;
    }

    /** @param reports run after the commit, so that the log has only what has happened */
    private record Outcome(
            List<Subscription> replaced,
            Collection<Draft> drafts,
            Map<String, Subscription> after,
            List<Runnable> reports) {

        Map<String, Subscription> report() {
            reports.forEach(Runnable::run);
            return after;
        }
    }

    private Outcome compare(
            TopicKey key,
            TopicDefinition topic,
            Map<String, Subscription> before,
            List<? extends Subscriber> declared,
            Function<Subscription, @Nullable String> losses,
            Reconciler reconciler) {
        Map<String, Subscription> present = new HashMap<>(before);
        List<Subscription> replaced = new ArrayList<>();
        Map<String, Draft> drafts = new LinkedHashMap<>();
        List<Runnable> reports = new ArrayList<>();
        for (Subscriber each : declared) {
            Subscription existing = present.get(each.name());
            Edits edits = reconciler.changes().editsOf(each);
            if (existing == null || each.replaces(existing, edits)) {
                if (existing != null) {
                    replaced.add(existing);
                    reports.add(() -> reconciler.reportReplaced(titleOf.apply(key, existing), losses.apply(existing)));
                }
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
                reports.add(() ->
                        reconciler.reportChanged(each, differences, null, all -> each.differences(after, topic, all)));
            }
        }
        return new Outcome(replaced, drafts.values(), present, reports);
    }

    /** Tells what removing a subscription would lose. Only a plan counts the pending pushes. */
    private static Function<Subscription, @Nullable String> losses(
            TopicService topics, Optional<Topic> topic, Reconciler reconciler) {
        Supplier<Map<Long, Integer>> pending =
                SingletonSupplier.of(() -> topic.map(topics::waiting).orElse(List.of()).stream()
                        .collect(Collectors.toMap(WaitingPushes::subscriptionId, WaitingPushes::messages)));
        return subscription ->
                reconciler.isPlan() ? Losses.ofSubscription(pending.get().getOrDefault(subscription.id(), 0)) : null;
    }

    private static Subscription unsaved(Draft draft) {
        return new Subscription(0, draft.name(), draft.endpoint(), draft.format(), draft.definition(), 0, 0);
    }

    /** See {@link ApiSection#titleFinder}. */
    public Function<DeclarationId, Optional<String>> titleFinder(TopicService topics) {
        Map<TopicKey, Map<String, Subscription>> known = new HashMap<>();
        return id -> Optional.of(id).filter(_ -> id.isOf(topicKind)).flatMap(_ -> {
            TopicKey key = key(id);
            if (!id.isSubscription()) {
                return topics.find(key).map(_ -> provider.topicApi() + " topic " + key.name());
            }
            Map<String, Subscription> present = known.computeIfAbsent(
                    key, _ -> topics.find(key).map(this::byName).orElse(Map.of()));
            return Optional.ofNullable(present.get(id.names().get(3))).map(found -> titleOf.apply(key, found));
        });
    }

    private TopicKey key(DeclarationId id) {
        List<String> names = id.names();
        return new TopicKey(provider, names.get(0), names.get(1), names.get(2));
    }

    /** Removes the subscriptions that the files once declared, and no longer do. */
    public void removeDropped(TopicService topics, Reconciler reconciler) {
        reconciler.changes().dropped(topicKind).stream()
                .collect(Collectors.groupingBy(this::key, LinkedHashMap::new, Collectors.toList()))
                .forEach((key, dropped) ->
                        topics.find(key).ifPresent(present -> remove(topics, present, dropped, reconciler)));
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
        Optional<List<Subscription>> removed = reconciler.isPlan()
                ? Optional.of(unwanted)
                : topics.edit(topic.key(), locked -> {
                    locked.revise(unwanted, List.of());
                    return unwanted;
                });
        Function<Subscription, @Nullable String> losses = losses(topics, Optional.of(topic), reconciler);
        removed.orElse(List.of())
                .forEach(each -> reconciler.reportRemoved(titleOf.apply(topic.key(), each), losses.apply(each)));
    }
}
