package dev.polyqueue.api.mns;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.api.mns.Batch.Entry;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Sends a message or a batch; both have the same path (contract sections 3.3 and 3.4). */
final class SendMessage {

    /** Name of the operation in paths, whatever the body. */
    static final String SINGLE = "SendMessage";

    /** Name of the operation if the body contains a batch. */
    static final String BATCH = "BatchSendMessage";

    private final QueueService queues;
    private final MessageService messages;
    private final Receipts receipts;
    private final boolean batchSendHandles;

    /** @param batchSendHandles whether the answer to a batch includes the receipt handles of delayed messages */
    SendMessage(QueueService queues, MessageService messages, Receipts receipts, boolean batchSendHandles) {
        this.queues = queues;
        this.messages = messages;
        this.receipts = receipts;
        this.batchSendHandles = batchSendHandles;
    }

    /** Whether a request sends several messages, which only its body tells. Unlike {@link #run}, accepts any body. */
    static boolean isBatch(String operation, byte[] body) {
        return operation.equals(SINGLE) && new String(body, StandardCharsets.ISO_8859_1).contains("<Messages");
    }

    CompletableFuture<MnsResponse> run(Call call) {
        return MessageService.onCurrentQueue(() -> {
            Queue queue = call.queue(queues);
            XmlElement body = call.xml();
            return switch (body.name()) {
                case "Message" -> send(queue, MessageContent.read(body, queue.settings()));
                case "Messages" -> {
                    call.operation().accept(BATCH);
                    yield sendBatch(queue, body);
                }
                default -> throw MnsErrors.malformedXml("The body must be a Message or Messages, not a " + body.name());
            };
        });
    }

    private CompletableFuture<MnsResponse> send(Queue queue, NewMessage message) {
        return messages.send(queue, List.of(message)).thenApply(sent -> {
            String handle = handle(queue, message, sent.get(0));
            return MnsResponse.of(
                    201,
                    MessageContent.sent(
                            new XmlWriter("Message"), sent.get(0).id(), message.body(), message.attributes(), handle));
        });
    }

    /** If some messages are refused, the others are still sent, and the answer has status 500. */
    private CompletableFuture<MnsResponse> sendBatch(Queue queue, XmlElement body) {
        List<Entry<NewMessage>> entries = Batch.entries(body, "Message").stream()
                .map(element -> Entry.of(() -> MessageContent.read(element, queue.settings())))
                .toList();
        List<NewMessage> accepted = Entry.accepted(entries);
        int size = accepted.stream()
                .mapToInt(message -> MessageContent.size(message.body(), message.attributes()))
                .sum();
        if (size > QueueAttributes.MAX_MESSAGE_BYTES) {
            throw MnsErrors.invalidArgument(
                    "The messages must not be larger than " + QueueAttributes.MAX_MESSAGE_BYTES + " bytes in total");
        }
        return accepted.isEmpty()
                ? CompletableFuture.completedFuture(answer(queue, entries, List.of()))
                : messages.send(queue, accepted).thenApply(sent -> answer(queue, entries, sent));
    }

    private MnsResponse answer(Queue queue, List<Entry<NewMessage>> entries, List<SentMessage> sent) {
        boolean complete = sent.size() == entries.size();
        Iterator<SentMessage> next = sent.iterator();
        XmlWriter out = new XmlWriter("Messages").each("Message", entries, (document, entry) -> {
            NewMessage message = entry.content();
            if (message != null) {
                SentMessage stored = next.next();
                String handle = batchSendHandles ? handle(queue, message, stored) : null;
                // after a partial failure, the Python client accepts only id and digest
                Attributes attributes = complete ? message.attributes() : Attributes.NONE;
                MessageContent.sent(document, stored.id(), message.body(), attributes, handle);
            } else if (entry.refusal() != null) {
                MessageContent.refused(document, entry.refusal());
            }
        });
        return MnsResponse.of(complete ? 201 : 500, out);
    }

    /** The receipt handle of a delayed message; null for others. */
    private @Nullable String handle(Queue queue, NewMessage message, SentMessage sent) {
        return message.delayMillis() == 0 ? null : receipts.handle(Receipt.ofDelayed(queue, message, sent));
    }
}
