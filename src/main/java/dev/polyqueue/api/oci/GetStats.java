package dev.polyqueue.api.oci;

import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Counts the messages of a consumer group and its dead letters (contract section 3.6). */
final class GetStats implements OciRoutes.Action {

    private final QueueDirectory directory;
    private final MessageService messages;

    GetStats(QueueDirectory directory, MessageService messages) {
        this.directory = directory;
        this.messages = messages;
    }

    record Stats(long visibleMessages, long inFlightMessages, long sizeInBytes) {

        static final Stats NONE = new Stats(0, 0, 0);
    }

    record QueueStats(
            Stats queue,
            Stats dlq,
            @Nullable String channelId,
            @Nullable String consumerGroupId) {}

    @Override
    public CompletableFuture<OciResponse> run(Call call) {
        String channelId = call.text("channelId", 1, MessageContent.MAX_CHANNEL_LENGTH);
        OciGroup group = directory.openGroup(call);
        Queue queue = group.engineQueue();
        Channel channel = MessageContent.channel(channelId);
        return messages.deadLetterExhausted(queue, group.group())
                .thenCompose(moved -> stats(queue, group.group(), channel))
                .thenCompose(stats -> queue.deadLetterGroup(group.group())
                        .map(deadLetterGroup -> stats(queue, deadLetterGroup, channel))
                        .orElseGet(() -> CompletableFuture.completedFuture(Stats.NONE))
                        .thenApply(dlq ->
                                OciResponse.ok(new QueueStats(stats, dlq, channelId, call.text("consumerGroupId")))));
    }

    private CompletableFuture<Stats> stats(Queue queue, ConsumerGroup group, @Nullable Channel channel) {
        return messages.counts(queue, group, channel)
                .thenCombine(
                        messages.size(queue, group, channel),
                        (counts, size) -> new Stats(counts.visible() + counts.delayed(), counts.inFlight(), size));
    }
}
