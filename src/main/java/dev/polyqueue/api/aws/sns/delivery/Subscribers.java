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
import org.jspecify.annotations.Nullable;

/** Chooses the subscriptions that get a message (contract sections 3.3, 6.1). */
public final class Subscribers {

    /**
     * The confirmed subscribers by topic snapshot (compared by identity), so that a publish parses no subscription
     * attributes.
     */
    private static final LoadingCache<Topic, List<Subscriber>> CONFIRMED =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build(Subscribers::confirmed);

    private record Subscriber(
            Subscription subscription,
            SubscriptionProtocol protocol,
            @Nullable FilterPolicy filter) {}

    private Subscribers() {}

    /**
     * The confirmed subscriptions whose filter policy matches.
     *
     * @throws FilterDeadline.ExceededException if the time is up
     */
    public static List<Subscription> of(Topic topic, SnsMessage message, FilterDeadline deadline) {
        List<Subscription> chosen = new ArrayList<>();
        for (Subscriber subscriber : CONFIRMED.get(topic)) {
            FilterPolicy filter = subscriber.filter();
            if (filter == null || filter.matches(message.filterInput(subscriber.protocol()), deadline)) {
                chosen.add(subscriber.subscription());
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
        } catch (FilterDeadline.ExceededException tooSlow) {
            return Optional.empty();
        }
    }

    private static List<Subscriber> confirmed(Topic topic) {
        List<Subscriber> confirmed = new ArrayList<>();
        for (Subscription subscription : topic.subscriptions()) {
            SubscriptionAttributes attributes = SubscriptionAttributes.of(subscription);
            if (attributes.status() == SubscriptionStatus.CONFIRMED) {
                confirmed.add(new Subscriber(subscription, attributes.protocol(), attributes.filter()));
            }
        }
        return confirmed;
    }
}
