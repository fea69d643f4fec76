package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.api.aws.sqs.MessageAttribute.Digests;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Parameters;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import dev.polyqueue.api.aws.sqs.protocol.SqsException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A message as it was sent, alone or in a batch, and the rules for it (contract sections 2.11, 2.12, 4.1).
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

    /** Names under which the engine stores attributes that only this dialect uses. */
    static final String SENDER_ID = "SenderId";

    static final String MESSAGE_GROUP_ID = "MessageGroupId";
    static final String MESSAGE_DEDUPLICATION_ID = "MessageDeduplicationId";

    private static final int MAX_DELAY_SECONDS = 900;
    private static final int MAX_ID_CHARS = 128;

    static MessageDraft read(Parameters in) {
        String body = in.text(Member.MESSAGE_BODY);
        return new MessageDraft(
                body == null || body.isEmpty() ? null : Utf8Text.of(body),
                in.integer(Member.DELAY_SECONDS),
                MessageAttribute.read(in, Member.MESSAGE_ATTRIBUTES),
                MessageAttribute.read(in, Member.MESSAGE_SYSTEM_ATTRIBUTES),
                in.text(Member.MESSAGE_GROUP_ID),
                in.text(Member.MESSAGE_DEDUPLICATION_ID));
    }

    /** Bytes of the body and of all message attributes (contract section 4.1). */
    int size() {
        int size = body == null ? 0 : body.length();
        for (MessageAttribute attribute : attributes) {
            size += attribute.size();
        }
        return size;
    }

    /**
     * Checks that the message has what a FIFO queue requires (contract section 5.10). In a batch, a violation fails the whole
     * request.
     */
    void checkFifo(Queue queue, Supplier<SqsException> groupMissing) {
        if (body == null) {
            throw SqsError.MISSING_PARAMETER.exception("MessageBody");
        }
        if (messageGroupId == null) {
            throw groupMissing.get();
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
     * Checks the message, which has a body, and converts it for the engine.
     *
     * @param sender the account of the sender
     * @param requestTrace the trace header of the request, which applies if the message has none
     * @param inBatch whether the message is an entry of a batch, for which some error texts differ
     */
    CheckedMessage check(Queue queue, String sender, @Nullable String requestTrace, boolean inBatch) {
        long delay = delayMillis(queue, delaySeconds);
        checkIds(queue, inBatch);
        Utf8Text text = Objects.requireNonNull(body);
        if (!text.legal()) {
            throw SqsError.MESSAGE_CONTENTS.exception();
        }
        List<Attribute> user = MessageAttribute.checkUser(attributes);
        Attribute trace = MessageAttribute.checkSystem(systemAttributes);
        int limit = queue.settings().maximumMessageSize();
        if (size() > limit) {
            throw inBatch ? SqsError.ENTRY_TOO_LONG.exception(limit) : SqsError.MESSAGE_TOO_LONG.exception(limit);
        }
        String traceHeader = trace != null ? trace.text() : requestTrace;
        return new CheckedMessage(
                message(queue, sender, text, user, traceHeader, delay),
                delaySeconds,
                Digests.md5(text.bytes()),
                user.isEmpty() ? null : Digests.ofAttributes(user),
                trace == null ? null : Digests.ofAttributes(List.of(trace)));
    }

    /** A FIFO queue applies its own delay even if the sender asks for 0 (contract section 5.4). */
    private static long delayMillis(Queue queue, @Nullable Integer seconds) {
        if (seconds != null && (seconds < 0 || seconds > MAX_DELAY_SECONDS)) {
            throw SqsError.DELAY_SECONDS.exception(seconds);
        }
        return seconds == null || queue.isFifo() ? queue.settings().delay().toMillis() : seconds * 1000L;
    }

    private void checkIds(Queue queue, boolean inBatch) {
        checkId(messageGroupId, MESSAGE_GROUP_ID, inBatch);
        checkId(deduplicationId, MESSAGE_DEDUPLICATION_ID, inBatch);
        if (deduplicationId != null && !queue.isFifo()) {
            throw inBatch
                    ? SqsError.ENTRY_WRONG_QUEUE_TYPE.exception()
                    : SqsError.WRONG_QUEUE_TYPE.exception(deduplicationId, MESSAGE_DEDUPLICATION_ID);
        }
    }

    private static void checkId(@Nullable String id, String parameter, boolean inBatch) {
        if (id != null && !isId(id)) {
            throw inBatch
                    ? SqsError.ENTRY_IDENTIFIER.exception(parameter)
                    : SqsError.IDENTIFIER.exception(id, parameter);
        }
    }

    /**
     * Whether a message group id, deduplication id or receive attempt id is valid: 1 to 128 ASCII letters, digits and
     * punctuation characters.
     */
    static boolean isId(String id) {
        return !id.isEmpty() && id.length() <= MAX_ID_CHARS && QueueDirectory.isVisibleAscii(id);
    }

    private NewMessage message(
            Queue queue, String sender, Utf8Text text, List<Attribute> user, @Nullable String trace, long delay) {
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
            return NewMessage.standard(text.bytes(), attributes(user, system), delay);
        }
        String id = deduplicationId != null ? deduplicationId : Digests.sha256(text.bytes());
        system.put(MESSAGE_DEDUPLICATION_ID, id);
        return NewMessage.fifo(
                text.bytes(), attributes(user, system), delay, Objects.requireNonNull(messageGroupId), id);
    }

    private static Attributes attributes(List<Attribute> user, Map<String, String> system) {
        return user.isEmpty() && system.isEmpty() ? Attributes.NONE : new Attributes(user, system);
    }

    /**
     * A checked message with its digests.
     *
     * @param delaySeconds the delay that the sender asked for, or null to use the queue's
     * @param attributesDigest null if the message has no attributes
     * @param systemDigest null if no system attributes were sent
     */
    record CheckedMessage(
            NewMessage message,
            @Nullable Integer delaySeconds,
            String bodyDigest,
            @Nullable String attributesDigest,
            @Nullable String systemDigest) {

        /** The message for another queue of the same kind, with the delay that applies there. */
        NewMessage messageTo(Queue other) {
            return message.withDelay(delayMillis(other, delaySeconds));
        }
    }

    /**
     * Text in the form in which it is stored and digested.
     *
     * @param bytes the text in UTF-8
     * @param legal whether it has only characters that a message may contain (contract section 4.1)
     */
    record Utf8Text(byte[] bytes, boolean legal) {

        private static final byte ALLOWED = 0;
        private static final byte FORBIDDEN = 1;
        private static final byte QUESTION_MARK = 2;
        private static final byte MAYBE_NONCHARACTER = 3;

        /** How each byte affects {@link #legal}. */
        private static final byte[] MEANING = meanings();

        static Utf8Text of(String text) {
            byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
            return new Utf8Text(utf8, isLegal(text, utf8));
        }

        int length() {
            return bytes.length;
        }

        private static boolean isLegal(String text, byte[] utf8) {
            boolean questionMarks = false;
            for (int i = 0; i < utf8.length; i++) {
                byte meaning = MEANING[utf8[i] & 0xff];
                if (meaning != ALLOWED) {
                    if (meaning == FORBIDDEN || meaning == MAYBE_NONCHARACTER && isNonCharacter(utf8, i)) {
                        return false;
                    }
                    questionMarks |= meaning == QUESTION_MARK;
                }
            }
            // Encoding has replaced each lone surrogate with a question mark.
            return !questionMarks || !hasLoneSurrogate(text);
        }

        /** U+FFFE and U+FFFF are EF BF BE and EF BF BF. */
        private static boolean isNonCharacter(byte[] utf8, int at) {
            return utf8[at + 1] == (byte) 0xbf && (utf8[at + 2] & 0xfe) == 0xbe;
        }

        private static boolean hasLoneSurrogate(String text) {
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                if (Character.isSurrogate(c)) {
                    if (Character.isLowSurrogate(c)
                            || i + 1 == text.length()
                            || !Character.isLowSurrogate(text.charAt(i + 1))) {
                        return true;
                    }
                    i++;
                }
            }
            return false;
        }

        private static byte[] meanings() {
            byte[] meanings = new byte[256];
            for (int control = 0; control < 0x20; control++) {
                meanings[control] = FORBIDDEN;
            }
            meanings['\t'] = ALLOWED;
            meanings['\n'] = ALLOWED;
            meanings['\r'] = ALLOWED;
            meanings['?'] = QUESTION_MARK;
            meanings[0xef] = MAYBE_NONCHARACTER;
            return meanings;
        }
    }
}
