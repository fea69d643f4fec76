package dev.polyqueue.api.mns.admin;

import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.OutgoingMessage.Field;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.api.mns.Ids;
import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.MnsKeys;
import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.error.ErrorCode;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.message.PropertyValue;
import dev.polyqueue.api.mns.message.SendMessageRequest;
import dev.polyqueue.api.mns.queue.QueueAttributes;
import dev.polyqueue.api.mns.queue.QueueType;
import dev.polyqueue.api.mns.xml.RequestReader;
import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Adapts MNS for the test tools and the console. */
@Component
class MnsQueueAdminAdapter extends QueueAdminAdapter {

    private static final Map<String, String> BATCH_ACTIONS = Map.of(
            "SendMessage", "BatchSendMessage",
            "ReceiveMessage", "BatchReceiveMessage",
            "PeekMessage", "BatchPeekMessage",
            "DeleteMessage", "BatchDeleteMessage");

    /** The errors that a test can inject. */
    private static final Map<String, ErrorCode> FAULTS =
            Stream.of(ErrorCode.values()).collect(Collectors.toUnmodifiableMap(ErrorCode::code, Function.identity()));

    private final RequestReader requests;

    MnsQueueAdminAdapter(MnsSettings settings, RequestReader requests) {
        super(new Account(Provider.ALIBABA, settings.account(), settings.region()));
        this.requests = requests;
    }

    @Override
    public Map<String, String> attributes(Queue queue) {
        Map<String, String> attributes = new LinkedHashMap<>(XmlBinder.texts(QueueAttributes.of(queue)));
        attributes.put(QueueType.NAME, QueueType.of(queue).text());
        return attributes;
    }

    @Override
    public boolean isAccount(String account) {
        return MnsSettings.isAccount(account);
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
    public int maxDelay() {
        return Limits.MAX_DELAY;
    }

    @Override
    public boolean hasBase64Bodies() {
        return true;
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
    public boolean namesQueue(String action) {
        return action.matches("(?!ListQueue|Publish).*(Queue|Message|Resources).*");
    }

    @Override
    public boolean namesTopic(String action) {
        return action.matches("(?!ListTopic).*(Topic|[Ss]ubscri|Publish|Resources).*");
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
