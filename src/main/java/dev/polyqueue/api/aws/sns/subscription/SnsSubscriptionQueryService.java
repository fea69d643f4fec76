package dev.polyqueue.api.aws.sns.subscription;

import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.AUTHENTICATED;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.FILTER_POLICY;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.FILTER_POLICY_SCOPE;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.OWNER;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.PRINCIPAL;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.PROTOCOL;
import static dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes.RAW;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.sns.Page;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.SnsTopicFinder;
import dev.polyqueue.api.aws.sns.SubscriptionArn;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.http.DeliveryPolicy;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.TopicHeader;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.engine.topic.TopicSubscription;
import dev.polyqueue.platform.push.HttpAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Lists subscriptions and reads their attributes, always from the database. */
@Service
class SnsSubscriptionQueryService {

    /** The stored attributes that clients can read but not set. Others, such as the token, are secret. */
    private static final Set<String> READ_ONLY = Set.of(PROTOCOL, OWNER, PRINCIPAL);

    private final SnsSubscriptionFinder finder;
    private final SnsTopicFinder topicFinder;
    private final TopicService topics;

    SnsSubscriptionQueryService(SnsSubscriptionFinder finder, SnsTopicFinder topicFinder, TopicService topics) {
        this.finder = finder;
        this.topicFinder = topicFinder;
        this.topics = topics;
    }

    GetSubscriptionAttributesResult attributes(GetSubscriptionAttributesRequest request, AwsCaller caller) {
        SubscriptionArn arn = finder.parse(request.subscriptionArn(), caller);
        TopicHeader topic = finder.topicOf(arn, caller).orElseThrow(SnsError.SUBSCRIPTION_NOT_FOUND::exception);
        Subscription subscription = finder.in(topic, arn).orElseThrow(SnsError.SUBSCRIPTION_NOT_FOUND::exception);
        finder.checkAccess(caller, topic, subscription);

        SubscriptionAttributes attributes = SubscriptionAttributes.of(subscription);
        Map<String, String> result = new TreeMap<>(attributes.stored());
        result.keySet().removeIf(name -> !SubscriptionRules.SETTABLE.contains(name) && !READ_ONLY.contains(name));
        result.put("SubscriptionArn", SubscriptionArn.of(topic.key(), arn.id()).toString());
        result.put("TopicArn", TopicArn.of(topic.key()).toString());
        result.put("Endpoint", endpointOf(subscription));
        result.put("PendingConfirmation", Boolean.toString(attributes.status() == SubscriptionStatus.PENDING));
        result.put(AUTHENTICATED, Boolean.toString(attributes.flag(AUTHENTICATED)));
        result.put(RAW, Boolean.toString(attributes.raw()));
        if (result.containsKey(FILTER_POLICY)) {
            result.put(FILTER_POLICY_SCOPE, attributes.filterScope().wireName());
        } else {
            result.remove(FILTER_POLICY_SCOPE);
        }
        if (attributes.protocol().isHttp()) {
            result.put(
                    "EffectiveDeliveryPolicy",
                    DeliveryPolicy.ofSubscription(attributes.deliveryPolicy(), attributes.raw())
                            .under(DeliveryPolicy.ofTopic(
                                    TopicAttributes.of(topic).deliveryPolicy()))
                            .effectiveText());
        }
        return new GetSubscriptionAttributesResult(result);
    }

    ListSubscriptionsResult listByTopic(ListSubscriptionsByTopicRequest request, AwsCaller caller) {
        Topic topic = topicFinder.findWhole(request.topicArn(), "TopicArn", caller);
        return page(
                request.nextToken(),
                "subscriptions of " + TopicArn.of(topic.key()),
                (afterId, limit) -> topic.subscriptions().stream()
                        .filter(subscription -> subscription.id() > afterId && finder.exists(topic.key(), subscription))
                        .sorted(Comparator.comparingLong(Subscription::id))
                        .limit(limit)
                        .map(subscription -> new TopicSubscription(topic.key(), subscription))
                        .toList());
    }

    ListSubscriptionsResult list(ListSubscriptionsRequest request, AwsCaller caller) {
        return page(
                request.nextToken(),
                "subscriptions of " + caller.account() + " in " + caller.region(),
                (afterId, limit) -> ownedBy(caller, afterId, limit));
    }

    /**
     * Reads the account's subscriptions until there are at least {@code limit}, or no more. Skips topics that the
     * caller's key may not use.
     */
    private List<TopicSubscription> ownedBy(AwsCaller caller, long afterId, int limit) {
        List<TopicSubscription> found = new ArrayList<>();
        long lastId = afterId;
        List<TopicSubscription> read;
        do {
            read = topics.listSubscriptions(Provider.AWS, caller.region(), OWNER, caller.account(), lastId, limit);
            for (TopicSubscription each : read) {
                lastId = each.subscription().id();
                if (finder.exists(each.topic(), each.subscription())
                        && caller.rights().allowsQueue(each.topic().name())) {
                    found.add(each);
                }
            }
        } while (read.size() == limit && found.size() < limit);
        return found;
    }

    private static ListSubscriptionsResult page(
            @Nullable String token, String scope, BiFunction<Long, Integer, List<TopicSubscription>> list) {
        Page<TopicSubscription> page = Page.read(
                token,
                scope,
                (after, limit) -> list.apply(idOf(after), limit),
                each -> Long.toString(each.subscription().id()));
        return new ListSubscriptionsResult(
                page.items().stream().map(SnsSubscriptionQueryService::listed).toList(), page.nextToken());
    }

    private static long idOf(@Nullable String position) {
        try {
            return position == null ? 0 : Long.parseLong(position);
        } catch (NumberFormatException _) {
            throw SnsError.invalidParameter("NextToken");
        }
    }

    private static ListedSubscription listed(TopicSubscription each) {
        Subscription subscription = each.subscription();
        SubscriptionAttributes attributes = SubscriptionAttributes.of(subscription);
        return new ListedSubscription(
                attributes.status() == SubscriptionStatus.PENDING
                        ? "PendingConfirmation"
                        : SubscriptionArn.of(each.topic(), subscription.name()).toString(),
                attributes.owner(),
                attributes.protocol().wireName(),
                endpointOf(subscription),
                TopicArn.of(each.topic()).toString());
    }

    private static String endpointOf(Subscription subscription) {
        return HttpAddress.withoutPassword(subscription.endpoint().address());
    }
}
