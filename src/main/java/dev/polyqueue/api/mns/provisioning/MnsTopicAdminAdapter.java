package dev.polyqueue.api.mns.provisioning;

import dev.polyqueue.api.SubscriptionDescription;
import dev.polyqueue.api.TopicAdminAdapter;
import dev.polyqueue.api.TopicMessage;
import dev.polyqueue.api.mns.Creation;
import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.admin.OutgoingMessages;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.subscription.MnsSubscriptionService;
import dev.polyqueue.api.mns.subscription.SubscribeRequest;
import dev.polyqueue.api.mns.subscription.SubscriptionDlqPolicy;
import dev.polyqueue.api.mns.topic.MnsTopicService;
import dev.polyqueue.api.mns.topic.PublishMessageRequest;
import dev.polyqueue.api.mns.xml.RequestReader;
import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.RequestDeclaration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.springframework.stereotype.Service;

/** Describes and changes MNS topics and subscriptions for the console, with the readers of queue files. */
@Service
class MnsTopicAdminAdapter implements TopicAdminAdapter {

    private final MnsSettings settings;
    private final RequestReader requests;
    private final MnsTopicService topics;
    private final MnsSubscriptionService subscriptions;

    MnsTopicAdminAdapter(
            MnsSettings settings,
            RequestReader requests,
            MnsTopicService topics,
            MnsSubscriptionService subscriptions) {
        this.settings = settings;
        this.requests = requests;
        this.topics = topics;
        this.subscriptions = subscriptions;
    }

    @Override
    public Api api() {
        return Api.MNS;
    }

    @Override
    public TopicKey createTopic(Account owner, Map<String, ?> body) {
        DeclaredTopic topic = new RequestDeclaration(body)
                .ownedBy(owner)
                .withoutNested(DeclaredTopic.SUBSCRIPTIONS)
                .read((value, problems) ->
                        DeclaredTopic.read(value, settings, AccountMapping.AS_DECLARED, requests, problems));
        if (topics.create(topic.key(), topic.attributes(), topic.definition().tags()) == Creation.EXISTED) {
            throw InvalidRequestException.alreadyExists("topic", topic.key().name());
        }
        return topic.key();
    }

    @Override
    public SubscriptionDescription describe(Topic topic, Subscription subscription) {
        String endpoint = HttpAddress.withoutSecrets(subscription.endpoint().address());
        Map<String, String> attributes = XmlBinder.texts(SubscribeRequest.of(subscription));
        attributes.put(DeclaredSubscription.ENDPOINT, endpoint);
        return new SubscriptionDescription(
                subscription.name(),
                endpoint,
                subscription.format(),
                subscription.definition().tag(),
                false,
                null,
                attributes);
    }

    @Override
    public void subscribe(Topic topic, Map<String, ?> body) {
        DeclaredSubscription subscription = new RequestDeclaration(body)
                .read((value, problems) -> DeclaredSubscription.read(value, topic.key(), requests, problems));
        Subscription.Draft wanted = subscription.draft();
        TopicKey key = topic.key();
        // The SDKs make up an account and a region, but a person who types them means them
        if (SubscribeRequest.namesOtherOwner(wanted.endpoint().address(), key)) {
            throw new InvalidRequestException("An MNS topic delivers only to queues in its own account and region,"
                    + " such as acs:mns:%s:%s:queues/%s"
                            .formatted(
                                    key.region(),
                                    key.account(),
                                    wanted.endpoint().queue()));
        }
        if (subscriptions.subscribe(key, wanted) == Creation.EXISTED) {
            throw InvalidRequestException.alreadyExists("subscription", wanted.name());
        }
    }

    @Override
    public void change(Topic topic, Subscription subscription, Map<String, ?> body) {
        DeclaredSubscription.Changes changes = new RequestDeclaration(body)
                .unchangeable(SectionReader.NAME, DeclaredSubscription.ENDPOINT, DeclaredSubscription.FORMAT)
                .read((value, problems) -> DeclaredSubscription.readChanges(value, requests, problems));
        SubscriptionDlqPolicy policy = changes.policy();
        if (policy == null) {
            subscriptions.setAttributes(topic.key(), subscription.name(), changes.attributes());
        } else {
            subscriptions.setAttributes(topic.key(), subscription.name(), changes.attributes(), policy.queue());
        }
    }

    @Override
    public String arn(Topic topic) {
        TopicKey key = topic.key();
        return "acs:mns:%s:%s:/topics/%s".formatted(key.region(), key.account(), key.name());
    }

    @Override
    public CompletableFuture<Accepted> publish(Topic topic, TopicMessage message, String origin) {
        try {
            return topics.publish(
                            topic,
                            requests.read(OutgoingMessages.document(message), PublishMessageRequest.class),
                            Objects.requireNonNullElse(settings.publicBaseUrl(), origin))
                    .thenApply(published -> new Accepted(published.messageId(), false));
        } catch (MnsException refused) {
            throw InvalidRequestException.refused(refused.errorCode().status(), refused.code(), refused.getMessage());
        }
    }
}
