package dev.polyqueue.api.mns;

import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.security.keys.Keys;
import dev.polyqueue.platform.web.ApiDescription;
import dev.polyqueue.platform.web.ApiDescription.TopicActions;
import dev.polyqueue.platform.web.InvalidRequest;
import dev.polyqueue.platform.web.OutgoingMessage;
import dev.polyqueue.platform.web.OutgoingMessage.Field;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Describes the API to the test tools and the console. */
final class MnsDescription extends ApiDescription implements TopicActions {

    /** The statuses of the errors that a test can ask for, by code. */
    private static final Map<String, Integer> STATUSES = Map.ofEntries(
            Map.entry("InvalidArgument", 400),
            Map.entry("MalformedXML", 400),
            Map.entry("QpsLimitExceeded", 400),
            Map.entry("ReceiptHandleError", 400),
            Map.entry("InvalidAccessKeyId", 403),
            Map.entry("MessageNotExist", 404),
            Map.entry("QueueNotExist", 404),
            Map.entry("SubscriptionNotExist", 404),
            Map.entry("TopicNotExist", 404),
            Map.entry("TimeExpired", 408),
            Map.entry("QueueAlreadyExist", 409),
            Map.entry("TopicAlreadyExist", 409),
            Map.entry("InternalError", 500),
            Map.entry("InternalServerError", 500));

    private static final String NAME = "name";

    private final Supplier<Routes> routes;

    /** @param routes called when the names of the operations are needed, which is after the start */
    MnsDescription(MnsSettings settings, Keys<String> keys, Supplier<Routes> routes) {
        super(new Account(Dialect.MNS, settings.account(), settings.region()), keys::areRequired, MnsException.class);
        this.routes = routes;
    }

    @Override
    public Map<String, String> attributes(Queue queue) {
        return QueueAttributes.of(queue);
    }

    @Override
    public QueueKey create(Account owner, Map<String, ?> attributes) {
        checkOwner(owner);
        return answer(() -> {
            String name = Names.checkQueue(String.valueOf(attributes.get(NAME)));
            QueueKey key = new QueueKey(Dialect.MNS, owner.id(), owner.region(), name);
            routes.get().queues().create(key, xml("Queue", attributes, QueueAttributes.NAMES));
            return key;
        });
    }

    @Override
    public void change(Queue queue, Map<String, ?> attributes) {
        answer(() -> {
            routes.get().queues().change(queue, xml("Queue", attributes, QueueAttributes.NAMES));
            return queue;
        });
    }

    @Override
    public TopicKey createTopic(Account owner, Map<String, ?> attributes) {
        checkOwner(owner);
        return answer(() -> {
            String name = Names.checkTopic(String.valueOf(attributes.get(NAME)));
            TopicKey key = new TopicKey(Dialect.MNS, owner.id(), owner.region(), name);
            routes.get().topics().create(key, xml("Topic", attributes, TopicAttributes.NAMES));
            return key;
        });
    }

    @Override
    public Map<String, String> attributes(Subscription subscription) {
        return SubscriptionAttributes.of(subscription);
    }

    @Override
    public void subscribe(Topic topic, Map<String, ?> attributes) {
        answer(() -> {
            String name = Names.checkSubscription(String.valueOf(attributes.get(NAME)));
            XmlElement document = xml("Subscription", attributes, SubscriptionAttributes.NAMES);
            return routes.get().topics().subscribe(topic, SubscriptionAttributes.draft(name, document));
        });
    }

    @Override
    public void change(Topic topic, Subscription subscription, Map<String, ?> attributes) {
        answer(() -> {
            XmlElement document = xml("Subscription", attributes, SubscriptionAttributes.CHANGEABLE);
            routes.get().topics().change(topic, subscription.name(), document);
            return topic;
        });
    }

    /** The document that a client would send. */
    private static XmlElement xml(String root, Map<String, ?> fields, List<String> names) {
        List<XmlElement> children = new ArrayList<>();
        fields.forEach((name, value) -> {
            if (names.contains(name)) {
                children.add(new XmlElement(name, String.valueOf(value), List.of()));
            } else if (!name.equals(NAME)) {
                throw new InvalidRequest("There is no attribute " + name + ", only " + String.join(", ", names));
            }
        });
        return new XmlElement(root, "", children);
    }

    private static void checkOwner(Account owner) {
        if (!MnsSettings.isAccount(owner.id()) || !MnsSettings.isRegion(owner.region())) {
            throw new InvalidRequest("An account has 1 to 20 digits, and a region is like cn-local, unlike "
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
        return MessageContent.PROPERTY_TYPES;
    }

    @Override
    public NewMessage newMessage(Queue queue, OutgoingMessage message) {
        return OutgoingMessages.check(queue.settings(), message);
    }

    @Override
    public Set<String> actions() {
        return routes.get().names();
    }

    @Override
    public Set<String> receiveActions() {
        return Set.of("ReceiveMessage", "BatchReceiveMessage");
    }

    @Override
    public Set<String> errors() {
        return STATUSES.keySet();
    }

    @Override
    public RuntimeException error(String code) {
        return new MnsException(Objects.requireNonNull(STATUSES.get(code)), code, "This error was requested by a test");
    }
}
