package dev.polyqueue.api.aws.sqs.admin;

import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.OutgoingMessage.Field;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.api.aws.AwsActionHandlerMapping;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.MessageIds;
import dev.polyqueue.api.aws.error.AwsErrorShape;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.error.ErrorShape;
import dev.polyqueue.api.aws.sqs.SqsErrorShape;
import dev.polyqueue.api.aws.sqs.message.SqsSendService;
import dev.polyqueue.api.aws.sqs.queue.QueueArn;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.api.aws.sqs.queue.QueueAttributes;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueService;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.service.SendRequest;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.ApiRequest;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Adapts SQS for the test tools and the console. */
@Component
class SqsQueueAdminAdapter extends QueueAdminAdapter {

    private static final Map<String, String> BATCH_ACTIONS = Map.of(
            "SendMessage", "SendMessageBatch",
            "DeleteMessage", "DeleteMessageBatch",
            "ChangeMessageVisibility", "ChangeMessageVisibilityBatch");

    /** The error shapes, keyed both by their names in the API reference and by the codes that clients see. */
    private static final Map<String, ErrorShape> ERRORS = new TreeMap<>();

    static {
        Stream.<ErrorShape>concat(Stream.of(SqsErrorShape.values()), Stream.of(AwsErrorShape.values()))
                .forEach(shape -> {
                    ERRORS.put(shape.code(), shape);
                    ERRORS.put(shape.type().substring(shape.type().indexOf('#') + 1), shape);
                });
    }

    private final AwsSettings settings;
    private final SqsQueueService queues;
    private final SqsSendService sender;
    private final AwsActionHandlerMapping mapping;

    SqsQueueAdminAdapter(
            AwsSettings settings,
            SqsQueueService queues,
            SqsSendService sender,
            AwsActionHandlerMapping sqsHandlerMapping) {
        super(new Account(Provider.AWS, settings.account(), settings.region()));
        this.settings = settings;
        this.queues = queues;
        this.sender = sender;
        this.mapping = sqsHandlerMapping;
    }

    @Override
    public String queueUrl(Queue queue, ApiRequest request) {
        return queues.url(queue.key(), settings.urlOf(request));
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
    public boolean isAccount(String account) {
        return AwsSettings.isAccount(account);
    }

    @Override
    public String messageId(long id) {
        return MessageIds.messageId(id);
    }

    @Override
    public List<Long> idsOf(String messageId) {
        return Stream.ofNullable(MessageIds.idOf(messageId)).toList();
    }

    @Override
    public Set<Field> messageFields(Queue queue) {
        return EnumSet.of(Field.MESSAGE_GROUP, queue.isFifo() ? Field.DEDUPLICATION_ID : Field.DELAY);
    }

    @Override
    public int maxDelay() {
        return QueueAttribute.DELAY_SECONDS.max();
    }

    @Override
    public List<String> attributeTypes() {
        return OutgoingMessages.TYPES;
    }

    @Override
    public NewMessage newMessage(Queue queue, OutgoingMessage message) {
        return withErrorCode(() -> sender.newMessage(queue, OutgoingMessages.request(message)));
    }

    @Override
    public List<SendRequest> requests(Queue queue, List<OutgoingMessage> messages) {
        return withErrorCode(() -> sender.route(
                queue, messages.stream().map(OutgoingMessages::request).toList()));
    }

    private static <T> T withErrorCode(Supplier<T> check) {
        try {
            return check.get();
        } catch (AwsException refused) {
            throw InvalidRequestException.refused(
                    refused.shape().status(), refused.shape().code(), refused.getMessage());
        }
    }

    @Override
    public void forget(String account) {
        queues.forget(account);
    }

    @Override
    public Set<String> actions() {
        return mapping.awsActions();
    }

    @Override
    public Set<String> receiveActions() {
        return Set.of("ReceiveMessage");
    }

    @Override
    public Map<String, String> batchActions() {
        return BATCH_ACTIONS;
    }

    @Override
    public String permanentError() {
        return AwsErrorShape.INVALID_PARAMETER_VALUE.code();
    }

    @Override
    public Set<String> errors() {
        return ERRORS.keySet();
    }

    @Override
    public RuntimeException error(String code) {
        return new AwsException(Objects.requireNonNull(ERRORS.get(code)), "This error was requested by a test.");
    }
}
