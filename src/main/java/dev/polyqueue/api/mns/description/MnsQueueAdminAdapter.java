package dev.polyqueue.api.mns.description;

import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.OutgoingMessage.Field;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.api.SubscriptionDescription;
import dev.polyqueue.api.TopicActions;
import dev.polyqueue.api.mns.Ids;
import dev.polyqueue.api.mns.MnsKeys;
import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.Names;
import dev.polyqueue.api.mns.error.ErrorCode;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.message.PropertyValue;
import dev.polyqueue.api.mns.message.SendMessageRequest;
import dev.polyqueue.api.mns.queue.DlqPolicy;
import dev.polyqueue.api.mns.queue.MnsQueueService;
import dev.polyqueue.api.mns.queue.QueueAttributes;
import dev.polyqueue.api.mns.queue.QueueType;
import dev.polyqueue.api.mns.subscription.MnsSubscriptionService;
import dev.polyqueue.api.mns.subscription.SubscribeRequest;
import dev.polyqueue.api.mns.subscription.SubscriptionAttributes;
import dev.polyqueue.api.mns.subscription.SubscriptionDlqPolicy;
import dev.polyqueue.api.mns.topic.MnsTopicService;
import dev.polyqueue.api.mns.topic.TopicAttributes;
import dev.polyqueue.api.mns.xml.RequestReader;
import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Adapts MNS for the test tools and the console. */
@Component
class MnsQueueAdminAdapter extends QueueAdminAdapter implements TopicActions {

    private static final Map<String, String> BATCH_ACTIONS = Map.of(
            "SendMessage", "BatchSendMessage",
            "ReceiveMessage", "BatchReceiveMessage",
            "PeekMessage", "BatchPeekMessage",
            "DeleteMessage", "BatchDeleteMessage");

    /** The errors that a test can inject. */
    private static final Map<String, ErrorCode> FAULTS =
            Stream.of(ErrorCode.values()).collect(Collectors.toUnmodifiableMap(ErrorCode::code, Function.identity()));

    private static final String NAME = "name";

    private final MnsQueueService queues;
    private final MnsTopicService topics;
    private final MnsSubscriptionService subscriptions;
    private final RequestReader requests;

    MnsQueueAdminAdapter(
            MnsSettings settings,
            MnsQueueService queues,
            MnsTopicService topics,
            MnsSubscriptionService subscriptions,
            RequestReader requests) {
        super(new Account(Provider.ALIBABA, settings.account(), settings.region()), MnsException.class);
        this.queues = queues;
        this.topics = topics;
        this.subscriptions = subscriptions;
        this.requests = requests;
    }

    @Override
    public Map<String, String> attributes(Queue queue) {
        Map<String, String> attributes = new LinkedHashMap<>(XmlBinder.texts(QueueAttributes.of(queue)));
        attributes.put(QueueType.NAME, QueueType.of(queue).text());
        return attributes;
    }

    @Override
    public QueueKey create(Account owner, Map<String, ?> attributes) {
        checkOwner(owner);
        return translateErrors(() -> {
            String name = Names.checkQueue(String.valueOf(attributes.get(NAME)));
            QueueKey key = new QueueKey(Provider.ALIBABA, owner.id(), owner.region(), name);
            DescribedQueue queue = DescribedQueue.read(attributes);
            queues.create(
                    key,
                    Objects.requireNonNullElse(queue.type(), QueueType.NORMAL),
                    read(queue.attributes(), QueueAttributes.class),
                    Objects.requireNonNullElse(queue.policy(), DlqPolicy.OFF),
                    Objects.requireNonNullElse(queue.tags(), Map.of()));
            return key;
        });
    }

    @Override
    public void change(Queue queue, Map<String, ?> attributes) {
        translateErrors(() -> {
            DescribedQueue changes = DescribedQueue.read(attributes);
            if (changes.type() != null && changes.type() != QueueType.of(queue)) {
                throw new InvalidRequestException(QueueType.NAME + " cannot be changed");
            }
            queues.setAttributes(
                    queue.key(), read(changes.attributes(), QueueAttributes.class), changes.policy(), changes.tags());
            return queue;
        });
    }

    @Override
    public TopicKey createTopic(Account owner, Map<String, ?> attributes) {
        checkOwner(owner);
        return translateErrors(() -> {
            String name = Names.checkTopic(String.valueOf(attributes.get(NAME)));
            TopicKey key = new TopicKey(Provider.ALIBABA, owner.id(), owner.region(), name);
            topics.create(key, read(attributes, TopicAttributes.class));
            return key;
        });
    }

    @Override
    public SubscriptionDescription describe(Subscription subscription) {
        return new SubscriptionDescription(
                subscription.name(),
                subscription.endpoint().address(),
                subscription.format(),
                subscription.definition().tag(),
                false,
                null,
                XmlBinder.texts(SubscribeRequest.of(subscription)));
    }

    @Override
    public void subscribe(Topic topic, Map<String, ?> attributes) {
        translateErrors(() -> {
            String name = Names.checkSubscription(String.valueOf(attributes.get(NAME)));
            Map<String, ?> others = new HashMap<>(attributes);
            String deadLetterQueue = deadLetterQueueOfSubscription(others.remove(SubscriptionDlqPolicy.KEY));
            return subscriptions.subscribe(
                    topic.key(),
                    read(others, SubscribeRequest.class).toDraft(name).withDeadLetterQueue(deadLetterQueue));
        });
    }

    @Override
    public void change(Topic topic, Subscription subscription, Map<String, ?> attributes) {
        translateErrors(() -> {
            Map<String, ?> others = new HashMap<>(attributes);
            Object policy = others.remove(SubscriptionDlqPolicy.KEY);
            SubscriptionAttributes changed = read(others, SubscriptionAttributes.class);
            if (attributes.containsKey(SubscriptionDlqPolicy.KEY)) {
                subscriptions.setAttributes(
                        topic.key(), subscription.name(), changed, deadLetterQueueOfSubscription(policy));
            } else {
                subscriptions.setAttributes(topic.key(), subscription.name(), changed);
            }
            return topic;
        });
    }

    private static @Nullable String deadLetterQueueOfSubscription(@Nullable Object policy) {
        if (policy instanceof Map<?, ?> members) {
            return SubscriptionDlqPolicy.read(members).queue();
        }
        if (policy != null) {
            throw new InvalidRequestException(SubscriptionDlqPolicy.KEY + " must be an object");
        }
        return null;
    }

    /** Binds attributes to a request record, as if a client had sent them. */
    private <T> T read(Map<String, ?> attributes, Class<T> type) {
        List<String> names = XmlBinder.elementNames(type);
        Map<String, String> elements = new HashMap<>();
        attributes.forEach((name, value) -> {
            if (names.contains(name)) {
                elements.put(name, String.valueOf(value));
            } else if (!name.equals(NAME)) {
                throw new InvalidRequestException(
                        "There is no attribute " + name + ", only " + String.join(", ", names));
            }
        });
        return requests.read(elements, type);
    }

    private static void checkOwner(Account owner) {
        if (!MnsSettings.isAccount(owner.id()) || !MnsSettings.isRegion(owner.region())) {
            throw new InvalidRequestException(
                    "The account must have 1 to 20 digits and the region must be like cn-local, but they are "
                            + owner.id() + " and " + owner.region());
        }
    }

    @Override
    public String messageId(long id) {
        return Ids.ofMessage(id);
    }

    @Override
    public List<Long> idsOf(String messageId) {
        return Stream.ofNullable(Ids.idOf(messageId)).toList();
    }

    @Override
    public Set<Field> messageFields(Queue queue) {
        return EnumSet.of(Field.DELAY, Field.PRIORITY, Field.MESSAGE_GROUP);
    }

    @Override
    public List<String> attributeTypes() {
        return PropertyValue.types();
    }

    @Override
    public NewMessage newMessage(Queue queue, OutgoingMessage message) {
        try {
            return requests.read(OutgoingMessages.document(message), SendMessageRequest.class)
                    .toMessage(queue);
        } catch (MnsException refused) {
            throw InvalidRequestException.refused(refused.errorCode().status(), refused.code(), refused.getMessage());
        }
    }

    @Override
    public Set<String> actions() {
        return Set.copyOf(MnsKeys.ACTIONS);
    }

    @Override
    public Set<String> receiveActions() {
        return Set.of("ReceiveMessage", "BatchReceiveMessage");
    }

    @Override
    public Map<String, String> batchActions() {
        return BATCH_ACTIONS;
    }

    @Override
    public Set<String> partialActions() {
        return Set.of("BatchSendMessage", "BatchDeleteMessage");
    }

    @Override
    public String permanentError() {
        return ErrorCode.INVALID_ARGUMENT.code();
    }

    @Override
    public Set<String> errors() {
        return FAULTS.keySet();
    }

    @Override
    public RuntimeException error(String code) {
        return new MnsException(Objects.requireNonNull(FAULTS.get(code)), "This error was requested by a test");
    }
}
