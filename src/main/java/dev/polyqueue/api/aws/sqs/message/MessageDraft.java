package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.Digests;
import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.Queue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A sent message, alone or in a batch, with the rules that Bean Validation cannot express (contract sections 2.11,
 * 2.12, 4.1).
 *
 * @param body null if absent or empty
 */
record MessageDraft(
        @Nullable Utf8Text body,
        @Nullable Integer delaySeconds,
        List<MessageAttribute> attributes,
        List<MessageAttribute> systemAttributes,
        @Nullable String messageGroupId,
        @Nullable String deduplicationId) {

    /** The names under which the engine stores system attributes that only SQS uses. */
    static final String SENDER_ID = "SenderId";

    static final String MESSAGE_GROUP_ID = "MessageGroupId";
    static final String MESSAGE_DEDUPLICATION_ID = "MessageDeduplicationId";

    static MessageDraft of(MessageParameters sent) {
        String body = sent.messageBody();
        return new MessageDraft(
                body == null || body.isEmpty() ? null : Utf8Text.of(body),
                sent.delaySeconds(),
                MessageAttribute.of(sent.messageAttributes()),
                MessageAttribute.of(sent.messageSystemAttributes()),
                sent.messageGroupId(),
                sent.messageDeduplicationId());
    }

    /** Bytes of the body and of all message attributes (contract section 4.1). */
    int size() {
        int size = body == null ? 0 : body.length();
        for (MessageAttribute attribute : attributes) {
            size += attribute.size();
        }
        return size;
    }

    /** Checks the rules of a FIFO queue (contract section 5.10). In a batch, a violation fails the whole request. */
    void checkFifo(Queue queue, Supplier<AwsException> messageGroupMissing) {
        if (messageGroupId == null) {
            throw messageGroupMissing.get();
        }
        String byContent = QueueAttribute.CONTENT_BASED_DEDUPLICATION.wireName();
        if (deduplicationId == null
                && !"true".equals(queue.definition().attributes().get(byContent))) {
            throw SqsError.DEDUPLICATION_ID_NEEDED.exception();
        }
        if (delaySeconds != null && delaySeconds > 0) {
            throw SqsError.WRONG_QUEUE_TYPE.exception(delaySeconds, "DelaySeconds");
        }
    }

    /**
     * Checks a message that has passed Bean Validation, and converts it for the engine.
     *
     * @param sender the sender's account
     * @param requestTrace the request's trace header, which applies if the message has none
     * @param inBatch whether the message is a batch entry, for which some error texts differ
     */
    CheckedMessage check(Queue queue, String sender, @Nullable String requestTrace, boolean inBatch) {
        long delay = delayMillis(queue, delaySeconds);
        checkDeduplicationId(queue, inBatch);
        Utf8Text text = Objects.requireNonNull(body);
        if (!text.legal()) {
            throw SqsError.MESSAGE_CONTENTS.exception(text.firstIllegal());
        }
        List<Attribute> user = MessageAttribute.checkUser(attributes);
        Attribute trace = MessageAttribute.checkSystem(systemAttributes);
        int limit = queue.settings().maximumMessageSize();
        if (size() > limit) {
            throw inBatch ? SqsError.ENTRY_TOO_LONG.exception(limit) : SqsError.MESSAGE_TOO_LONG.exception(limit);
        }
        String traceHeader = trace != null ? Limits.checkTraceHeader(trace.text()) : requestTrace;
        // the sender's SDK checks the digest against what it sent, so only the stored values are trimmed
        List<Attribute> stored = user.stream().map(MessageAttribute::trimZeros).toList();
        return new CheckedMessage(
                message(queue, sender, text.bytes(), stored, traceHeader, delay, messageGroupId, deduplicationId),
                delaySeconds,
                Digests.md5(text.bytes()),
                user.isEmpty() ? null : Digests.ofAttributes(user),
                trace == null ? null : Digests.ofAttributes(List.of(trace)));
    }

    /** The effective delay. A FIFO queue applies its own delay even if the sender asks for 0 (contract section 5.4). */
    static long delayMillis(Queue queue, @Nullable Integer seconds) {
        return seconds == null || queue.isFifo() ? queue.settings().delay().toMillis() : seconds * 1000L;
    }

    private void checkDeduplicationId(Queue queue, boolean inBatch) {
        if (deduplicationId != null && !queue.isFifo()) {
            throw inBatch
                    ? SqsError.ENTRY_WRONG_QUEUE_TYPE.exception()
                    : SqsError.WRONG_QUEUE_TYPE.exception(deduplicationId, MESSAGE_DEDUPLICATION_ID);
        }
    }

    /** Converts a checked message for the engine. */
    static NewMessage message(
            Queue queue,
            String sender,
            byte[] body,
            List<Attribute> user,
            @Nullable String trace,
            long delay,
            @Nullable String messageGroupId,
            @Nullable String deduplicationId) {
        Map<String, String> system = new HashMap<>();
        if (!sender.equals(queue.key().account())) { // no sender means the owner
            system.put(SENDER_ID, sender);
        }
        if (trace != null) {
            system.put(MessageAttribute.TRACE_HEADER, trace);
        }
        if (!queue.isFifo()) {
            if (messageGroupId != null) {
                system.put(MESSAGE_GROUP_ID, messageGroupId);
            }
            return NewMessage.fair(body, attributes(user, system), delay, messageGroupId);
        }
        String id = deduplicationId != null ? deduplicationId : Digests.sha256(body);
        system.put(MESSAGE_DEDUPLICATION_ID, id);
        return NewMessage.fifo(body, attributes(user, system), delay, Objects.requireNonNull(messageGroupId), id);
    }

    private static Attributes attributes(List<Attribute> user, Map<String, String> system) {
        return user.isEmpty() && system.isEmpty() ? Attributes.NONE : new Attributes(user, system);
    }
}
