package dev.polyqueue.api.oci;

import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.SentMessage;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Puts messages into a queue, all or none (contract section 3.2). */
final class PutMessages implements OciRoutes.Action {

    private final QueueDirectory directory;
    private final MessageService messages;
    private final OciMetrics metrics;

    PutMessages(QueueDirectory directory, MessageService messages, OciMetrics metrics) {
        this.directory = directory;
        this.messages = messages;
        this.metrics = metrics;
    }

    record Put(long id, String expireAfter) {}

    record PutResult(List<Put> messages) {}

    @Override
    public CompletableFuture<OciResponse> run(Call call) {
        List<MessageContent> contents = call.fields().batch("messages").stream()
                .map(MessageContent::read)
                .toList();
        return MessageService.onCurrentQueue(() -> {
            OciQueue queue = queue(call.id());
            int maxBytes = queue.queue().settings().maximumMessageSize();
            List<NewMessage> drafts =
                    contents.stream().map(content -> content.message(maxBytes)).toList();
            return messages.send(queue.queue(), drafts).thenApply(sent -> result(queue, sent));
        });
    }

    private OciQueue queue(String id) {
        if (!id.endsWith(Ocid.DEAD_LETTERS)) {
            return directory.openQueue(id);
        }
        directory.openQueue(id.substring(0, id.length() - Ocid.DEAD_LETTERS.length()));
        throw OciErrors.invalid("Messages cannot be put into a dead-letter queue");
    }

    private OciResponse result(OciQueue queue, List<SentMessage> sent) {
        metrics.countPut(queue, sent);
        return OciResponse.ok(new PutResult(sent.stream()
                .map(message ->
                        new Put(MessageContent.id(message.id()), OciResponse.time(queue.expiry(message.visibleAt()))))
                .toList()));
    }
}
