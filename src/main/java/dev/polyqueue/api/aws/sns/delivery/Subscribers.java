package dev.polyqueue.api.aws.sns.delivery;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.polyqueue.api.aws.filter.FilterDeadline;
import dev.polyqueue.api.aws.sns.filter.FilterInput;
import dev.polyqueue.api.aws.sns.filter.FilterPolicy;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Chooses the subscriptions that get a message (contract sections 3.3, 6.1). */
public final class Subscribers {

    /**
     * The confirmed subscribers by topic snapshot (compared by identity), so that a publish parses no subscription
     * attributes. It holds no compiled policies, because it has no bound.
     */
    private static final LoadingCache<Topic, List<Subscriber>> CONFIRMED =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build(Subscribers::confirmed);

    private record Subscriber(
            Subscription subscription, SubscriptionProtocol protocol, SubscriptionAttributes attributes) {}

    private Subscribers() {}

    /**
     * For each message, the confirmed subscriptions whose filter policy matches. A policy is compiled at most once for
     * all the messages, even if the topic's policies do not fit in the cache.
     *
     * @throws FilterDeadline.ExceededException if the time is up
     */
    public static List<List<Subscription>> of(Topic topic, List<SnsMessage> messages, FilterDeadline deadline) {
        List<List<Subscription>> chosen = new ArrayList<>();
        messages.forEach(_ -> chosen.add(new ArrayList<>()));
        for (Subscriber subscriber : CONFIRMED.get(topic)) {
            FilterPolicy filter = subscriber.attributes().filter();
            for (int i = 0; i < messages.size(); i++) {
                if (filter == null || filter.matches(messages.get(i).filterInput(subscriber.protocol()), deadline)) {
                    chosen.get(i).add(subscriber.subscription());
                }
            }
        }
        return chosen;
    }

    /**
     * Explains to a user why a subscription would not get the message; empty if it would, or if the filter times out.
     */
    static Optional<String> whySkipped(Subscription subscription, SnsMessage message, FilterDeadline deadline) {
        SubscriptionAttributes attributes = SubscriptionAttributes.of(subscription);
        if (attributes.status() != SubscriptionStatus.CONFIRMED) {
            return Optional.of(
                    attributes.status() == SubscriptionStatus.PENDING
                            ? "it is pending confirmation"
                            : "its endpoint has unsubscribed");
        }
        FilterPolicy filter = attributes.filter();
        FilterInput input = message.filterInput(attributes.protocol());
        try {
            return filter == null || filter.matches(input, deadline)
                    ? Optional.empty()
                    : Optional.of("its filter policy does not match: " + filter.explainMismatch(input, deadline));
        } catch (FilterDeadline.ExceededException _) {
            return Optional.empty();
        }
    }

    private static List<Subscriber> confirmed(Topic topic) {
        List<Subscriber> confirmed = new ArrayList<>();
        for (Subscription subscription : topic.subscriptions()) {
            SubscriptionAttributes attributes = SubscriptionAttributes.of(subscription);
            if (attributes.status() == SubscriptionStatus.CONFIRMED) {
                confirmed.add(new Subscriber(subscription, attributes.protocol(), attributes));
            }
        }
        return confirmed;
    }
}
