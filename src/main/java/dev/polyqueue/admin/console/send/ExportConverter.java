package dev.polyqueue.admin.console.send;

import dev.polyqueue.admin.console.message.MessageView;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.api.aws.Digests;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Turns the messages of one export into its lines. */
final class ExportConverter implements AutoCloseable {

    private final Queue queue;
    private final ConsumerGroup group;
    private final QueueAdminAdapter api;

    /** The IDs' hashes. */
    private final SpillingLongSet usedDeduplicationIds;

    ExportConverter(Queue queue, ConsumerGroup group, QueueAdminAdapter api, SpillingLongSet usedDeduplicationIds) {
        this.queue = queue;
        this.group = group;
        this.api = api;
        this.usedDeduplicationIds = usedDeduplicationIds;
    }

    /** @param now the time on the account's clock */
    ExportedMessage convert(FoundMessage found, long now) {
        String id = api.messageId(found.message().id());
        long remainingMillis = found.position() instanceof Queued queued ? queued.visibleAt() - now : 0;
        return new ExportedMessage(
                api.api().name(),
                MessageView.exported(queue, group, api, found, now, deduplicationId(found, id)),
                found.state(queue, now) == MessageState.DELAYED ? (remainingMillis + 999) / 1000 : null);
    }

    /**
     * An import sends all messages within one deduplication window, so each needs an ID of its own. The message ID
     * replaces one that is repeated, derived from the body or, as in OCI Queue, not kept.
     */
    private @Nullable String deduplicationId(FoundMessage found, String messageId) {
        Message message = found.message();
        String original = MessageView.deduplicationId(message);
        if (original == null) {
            return queue.hasFifoChannels() ? messageId : null;
        }
        if (found.position().archived()) {
            return messageId; // an archive spans many windows, and has too many IDs to remember
        }
        long hash = UUID.nameUUIDFromBytes(original.getBytes(StandardCharsets.UTF_8))
                .getMostSignificantBits();
        return !original.equals(Digests.sha256(message.body())) && usedDeduplicationIds.add(hash)
                ? original
                : messageId;
    }

    @Override
    public void close() {
        usedDeduplicationIds.close();
    }
}
