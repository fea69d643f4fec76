package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.SendRequest;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.security.keys.Keys;
import dev.polyqueue.platform.web.ApiDescription;
import dev.polyqueue.platform.web.InvalidRequest;
import dev.polyqueue.platform.web.OutgoingMessage;
import dev.polyqueue.platform.web.OutgoingMessage.Field;
import dev.polyqueue.api.aws.sqs.auth.SigningSecret;
import dev.polyqueue.api.aws.sqs.protocol.SqsError.Shape;
import dev.polyqueue.api.aws.sqs.protocol.SqsException;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Describes the API to the test tools and the console. */
final class SqsDescription extends ApiDescription {

    /** By the names in the API's reference and, where they differ, by the codes that clients see. */
    private static final Map<String, Shape> ERRORS = new TreeMap<>();

    static {
        for (Shape shape : Shape.values()) {
            ERRORS.put(shape.code(), shape);
            ERRORS.put(shape.type().substring(shape.type().indexOf('#') + 1), shape);
        }
    }

    private final Supplier<Actions> actions;

    /** @param actions called when the names of the actions are needed, which is after the start */
    SqsDescription(SqsSettings settings, Keys<SigningSecret> keys, Supplier<Actions> actions) {
        super(new Account(Dialect.SQS, settings.account(), settings.region()), keys::areRequired, SqsException.class);
        this.actions = actions;
    }

    @Override
    public Map<String, String> attributes(Queue queue) {
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put(
                QueueAttribute.QUEUE_ARN.wireName(), QueueArn.of(queue.key()).toString());
        QueueAttributes.of(queue).forEach((attribute, value) -> attributes.put(attribute.wireName(), value));
        return attributes;
    }

    @Override
    public QueueKey create(Account owner, Map<String, ?> attributes) {
        if (!SqsSettings.isAccount(owner.id()) || !SqsSettings.isRegion(owner.region())) {
            throw new InvalidRequest("An account has 12 digits, and a region is like us-east-1, unlike " + owner.id()
                    + " and " + owner.region());
        }
        QueueKey key = new QueueKey(
                Dialect.SQS, owner.id(), owner.region(), String.valueOf(attributes.get(DescribedQueue.NAME)));
        return answer(() -> {
            DescribedQueue queue = DescribedQueue.read(key, attributes);
            QueueNames.check(key.name(), QueueOperations.kind(queue.attributes()));
            actions.get().queues().create(key, queue.attributes(), Objects.requireNonNullElse(queue.tags(), Map.of()));
            return key;
        });
    }

    @Override
    public void change(Queue queue, Map<String, ?> attributes) {
        DescribedQueue changes = DescribedQueue.read(queue.key(), attributes);
        answer(() -> actions.get().queues().change(queue, changes.attributes(), changes.tags()));
    }

    @Override
    public String messageId(long id) {
        return Ids.messageId(id);
    }

    @Override
    public List<Long> idsOf(String messageId) {
        return Stream.ofNullable(Ids.idOf(messageId)).toList();
    }

    @Override
    public Set<Field> messageFields(Queue queue) {
        return EnumSet.of(Field.MESSAGE_GROUP, queue.isFifo() ? Field.DEDUPLICATION_ID : Field.DELAY);
    }

    @Override
    public List<String> attributeTypes() {
        return OutgoingMessages.TYPES;
    }

    @Override
    public NewMessage newMessage(Queue queue, OutgoingMessage message) {
        return OutgoingMessages.check(queue, message).message();
    }

    @Override
    public List<SendRequest> requests(Queue queue, List<OutgoingMessage> messages) {
        return actions.get()
                .requests(
                        queue,
                        messages.stream()
                                .map(message -> OutgoingMessages.check(queue, message))
                                .toList());
    }

    @Override
    public void forget(String account) {
        actions.get().forget(account);
    }

    @Override
    public Set<String> actions() {
        return actions.get().names();
    }

    @Override
    public Set<String> receiveActions() {
        return Set.of("ReceiveMessage");
    }

    @Override
    public Set<String> errors() {
        return ERRORS.keySet();
    }

    @Override
    public RuntimeException error(String code) {
        return new SqsException(Objects.requireNonNull(ERRORS.get(code)), "This error was requested by a test.");
    }
}
