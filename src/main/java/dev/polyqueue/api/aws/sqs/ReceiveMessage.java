package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.EngineException.AttemptNotRepeatable;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Delivery;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.Peeked;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.api.aws.sqs.MessageAttribute.Digests;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Parameters;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** ReceiveMessage: contract sections 2.13, 4.4, 5.1 to 5.5. */
final class ReceiveMessage {

    private static final int MAX_MESSAGES = 10;
    private static final int MAX_WAIT_SECONDS = 20;

    /** The id, receipt handle, digests and system attributes of a message, with their markup. */
    private static final int MESSAGE_OVERHEAD = 600;

    private static final int ATTRIBUTE_OVERHEAD = 120;

    private final MessageService messages;
    private final InFlightLimit inFlight;
    private final QueueDirectory directory;
    private final Receipts receipts;

    ReceiveMessage(MessageService messages, InFlightLimit inFlight, QueueDirectory directory, Receipts receipts) {
        this.messages = messages;
        this.inFlight = inFlight;
        this.directory = directory;
        this.receipts = receipts;
    }

    CompletableFuture<Result> receive(Parameters in, Call call) {
        List<String> systemNames = new ArrayList<>(in.texts(Member.ATTRIBUTE_NAMES));
        systemNames.addAll(in.texts(Member.MESSAGE_SYSTEM_ATTRIBUTE_NAMES));
        String queueUrl = in.text(Member.QUEUE_URL);
        Integer maxMessages = in.integer(Member.MAX_NUMBER_OF_MESSAGES);
        Integer visibilityTimeout = in.integer(Member.VISIBILITY_TIMEOUT);
        Integer waitTime = in.integer(Member.WAIT_TIME_SECONDS);
        Set<SystemAttribute> systemAttributes = SystemAttribute.named(systemNames);
        AttributeSelection attributes = new AttributeSelection(in.texts(Member.MESSAGE_ATTRIBUTE_NAMES));
        String sentAttemptId = in.text(Member.RECEIVE_REQUEST_ATTEMPT_ID);

        Queue queue = directory.find(queueUrl, call);
        Receive receive = new Receive(
                queue,
                queue.primary(),
                limit(maxMessages),
                visibilityMillis(visibilityTimeout, queue),
                waitMillis(waitTime, queue),
                call.request(),
                attemptId(sentAttemptId, queue));
        CompletableFuture<Result> received = inFlight.receive(receive)
                .thenApply(deliveries ->
                        new Received(queue, deliveries, systemAttributes, attributes, receipts, messages));
        String attemptId = receive.attemptId();
        return attemptId == null
                ? received
                : received.exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        EngineException.causeOf(failure) instanceof AttemptNotRepeatable
                                ? SqsError.ATTEMPT_SPOILT.exception(attemptId)
                                : failure));
    }

    private static int limit(@Nullable Integer wanted) {
        if (wanted == null) {
            return 1;
        }
        if (wanted < 1 || wanted > MAX_MESSAGES) {
            throw SqsError.MAX_NUMBER_OF_MESSAGES.exception(wanted);
        }
        return wanted;
    }

    private static long visibilityMillis(@Nullable Integer seconds, Queue queue) {
        if (seconds == null) {
            return queue.settings().visibilityTimeout().toMillis();
        }
        if (!ChangeMessageVisibility.inRange(seconds)) {
            throw SqsError.RECEIVE_VISIBILITY_TIMEOUT.exception(seconds);
        }
        return seconds * 1000L;
    }

    private static long waitMillis(@Nullable Integer seconds, Queue queue) {
        if (seconds == null) {
            return queue.settings().receiveWait().toMillis();
        }
        if (seconds < 0 || seconds > MAX_WAIT_SECONDS) {
            throw SqsError.WAIT_TIME_SECONDS.exception(seconds);
        }
        return seconds * 1000L;
    }

    /** Checks the attempt id. Standard queues ignore it. */
    private static @Nullable String attemptId(@Nullable String attemptId, Queue queue) {
        if (attemptId == null || !queue.isFifo()) {
            return null;
        }
        if (!MessageDraft.isId(attemptId)) {
            throw SqsError.IDENTIFIER.exception(attemptId, "ReceiveRequestAttemptId");
        }
        return attemptId;
    }

    /** The received messages, with the attributes that the receiver wants. */
    private record Received(
            Queue queue,
            List<Delivery> deliveries,
            Set<SystemAttribute> systemAttributes,
            AttributeSelection attributes,
            Receipts receipts,
            MessageService messages)
            implements Result {

        @Override
        public void write(Writer out) {
            out.list(Member.MESSAGES, deliveries, this::write);
        }

        private void write(Delivery delivery, Writer out) {
            Message message = delivery.message();
            Peeked seen = new Peeked(message, delivery.receiveCount(), delivery.firstReceivedAt());
            writeMessage(
                    message,
                    receipts.write(delivery.receipt()),
                    SystemAttribute.values(systemAttributes, queue, seen),
                    attributes.of(message.attributes().user()),
                    out);
        }

        @Override
        public long renderedBytes() {
            long bytes = 0;
            for (Delivery delivery : deliveries) {
                bytes += ReceiveMessage.renderedBytes(delivery.message());
            }
            return bytes;
        }

        @Override
        public boolean mustArrive() {
            return !deliveries.isEmpty();
        }

        /** Makes the messages visible again, so that another receiver gets them at once (contract section 5.3). */
        @Override
        public void undelivered() {
            if (!deliveries.isEmpty()) {
                List<VisibilityChange> visibleNow = deliveries.stream()
                        .map(delivery -> new VisibilityChange(delivery.receipt(), 0))
                        .toList();
                // Not by the rule of the API, which would also release a message that somebody else has got since.
                messages.changeVisibility(queue, visibleNow, ReceiptRule.IN_FLIGHT);
            }
        }
    }

    /** About how many bytes {@link #writeMessage} writes at most. */
    static long renderedBytes(Message message) {
        long bytes = MESSAGE_OVERHEAD + escapedBytes(message.body());
        for (Attribute attribute : message.attributes().user()) {
            bytes += ATTRIBUTE_OVERHEAD
                    + attribute.name().length()
                    + attribute.type().length();
            bytes += attribute.binary() ? attribute.value().length * 4L / 3 : escapedBytes(attribute.value());
        }
        return bytes;
    }

    private static long escapedBytes(byte[] utf8) {
        long escaped = 0;
        for (byte c : utf8) {
            if (c >= 0 && c < ' ' || c == '"' || c == '&' || c == '<' || c == '>' || c == '\\') {
                escaped++;
            }
        }
        return utf8.length + escaped * (MemoryBudget.MAX_EXPANSION - 1);
    }

    /** Writes a message with the given attributes. */
    static void writeMessage(
            Message message,
            String receiptHandle,
            Map<String, String> systemAttributes,
            List<Attribute> attributes,
            Result.Writer out) {
        out.text(Member.MESSAGE_ID, Ids.messageId(message.id()));
        out.text(Member.RECEIPT_HANDLE, receiptHandle);
        out.text(Member.MD5_OF_BODY, Digests.md5(message.body()));
        out.text(Member.BODY, message.body());
        out.map(Member.ATTRIBUTES, systemAttributes);
        if (!attributes.isEmpty()) {
            out.text(Member.MD5_OF_MESSAGE_ATTRIBUTES, Digests.ofAttributes(attributes));
            out.structures(Member.MESSAGE_ATTRIBUTES, attributes, Attribute::name, ReceiveMessage::writeValue);
        }
    }

    private static void writeValue(Attribute attribute, Result.Writer out) {
        if (attribute.binary()) {
            out.binary(Member.BINARY_VALUE, attribute.value());
        } else {
            out.text(Member.STRING_VALUE, attribute.value());
        }
        out.text(Member.DATA_TYPE, attribute.type());
    }

    /**
     * Which message attributes a receiver wants (contract section 4.4).
     *
     * @param filters names, {@code prefix.*}, or {@code All} or {@code *} for all attributes
     */
    record AttributeSelection(List<String> filters) {

        private static final String PREFIX_END = ".*";

        /** The wanted attributes, in the given order. */
        List<Attribute> of(List<Attribute> attributes) {
            if (attributes.isEmpty() || filters.contains("All") || filters.contains("*")) {
                return attributes;
            }
            List<Attribute> chosen = new ArrayList<>(attributes.size());
            for (Attribute attribute : attributes) {
                if (isWanted(attribute.name())) {
                    chosen.add(attribute);
                }
            }
            return chosen;
        }

        private boolean isWanted(String name) {
            for (String filter : filters) {
                if (filter.endsWith(PREFIX_END)
                        ? name.regionMatches(0, filter, 0, filter.length() - PREFIX_END.length())
                        : name.equals(filter)) {
                    return true;
                }
            }
            return false;
        }
    }
}
