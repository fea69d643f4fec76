package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.subscription.MnsSubscriptionService;
import dev.polyqueue.api.mns.subscription.SubscribeRequest;
import dev.polyqueue.api.mns.subscription.SubscriptionAttributes;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicHeader;
import dev.polyqueue.engine.topic.TopicService;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/** Translates the subscription actions to calls of {@link MnsSubscriptionService}, which enforces the rules. */
@Service
class SubscriptionManagementService {

    private final MnsSubscriptionService rules;
    private final TopicManagementService topics;
    private final TopicService store;

    SubscriptionManagementService(MnsSubscriptionService rules, TopicManagementService topics, TopicService store) {
        this.rules = rules;
        this.topics = topics;
        this.store = store;
    }

    void subscribe(
            MnsCaller caller, SubscriptionRequest request, EndpointRequest to, SubscriptionSettingsRequest settings) {
        TopicKey topic = request.topic(caller);
        DlqPolicyParameter policy = Objects.requireNonNullElse(settings.dlqPolicy(), DlqPolicyParameter.OFF);
        Subscription.Draft draft = new SubscribeRequest(
                        to.endpoint(), settings.notifyStrategy(), to.notifyContentFormat(), to.messageTag())
                .toDraft(request.subscriptionName(), to.pushType().endpoint(to.endpoint()));
        rules.subscribe(caller, topic, draft.withDeadLetterQueue(policy.target()));
    }

    void setAttributes(MnsCaller caller, SubscriptionRequest request, SubscriptionSettingsRequest settings) {
        TopicKey topic = request.topic(caller);
        topics.find(caller, topic.name()); // a missing topic has its own error
        SubscriptionAttributes attributes = new SubscriptionAttributes(settings.notifyStrategy(), null);
        DlqPolicyParameter policy = settings.dlqPolicy();
        if (policy == null) {
            rules.setAttributes(topic, request.subscriptionName(), attributes);
        } else {
            rules.setAttributes(caller, topic, request.subscriptionName(), attributes, policy.target());
        }
    }

    SubscriptionData get(MnsCaller caller, SubscriptionRequest request) {
        TopicHeader topic = topics.find(caller, request.topic(caller).name());
        return SubscriptionData.of(
                caller,
                topic,
                store.findSubscription(topic, request.subscriptionName()).orElseThrow(MnsErrors::noSubscription));
    }

    void unsubscribe(MnsCaller caller, SubscriptionRequest request) {
        rules.unsubscribe(request.topic(caller), request.subscriptionName());
    }

    Page<SubscriptionData> list(MnsCaller caller, ListSubscriptionRequest request, PageRequest wanted) {
        String name = request.topicName();
        Stream<TopicHeader> headers = name == null ? topics.all(caller, "") : Stream.of(topics.find(caller, name));
        Stream<Topic> all = headers.flatMap(header -> store.find(header.key()).stream());
        return wanted.select(all.flatMap(topic -> topic.subscriptions().stream()
                .filter(request::matches)
                .map(subscription -> SubscriptionData.of(caller, topic, subscription))));
    }
}
