package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.paging.Page;
import dev.polyqueue.api.oci.paging.PageToken;
import dev.polyqueue.api.oci.resource.OciConsumerGroup;
import dev.polyqueue.api.oci.resource.OciQueueDirectory;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.search.MessageQueryService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/**
 * Reports a consumer group's message statistics and channels. Messages that have reached their delivery limit are moved
 * to the dead letters first, as the next receive would.
 */
@Service
class OciStatsService {

    private static final String TOKEN_PREFIX = "c";

    private final OciQueueDirectory directory;
    private final MessageService messages;
    private final MessageQueryService queries;

    OciStatsService(OciQueueDirectory directory, MessageService messages, MessageQueryService queries) {
        this.directory = directory;
        this.messages = messages;
        this.queries = queries;
    }

    CompletableFuture<QueueStats> stats(
            String queueId, @Nullable String consumerGroupId, @Nullable String channelId, OciCaller caller) {
        OciConsumerGroup source = directory.openConsumerGroup(queueId, consumerGroupId, caller);
        Queue queue = source.engineQueue();
        ConsumerGroup consumerGroup = source.engineConsumerGroup();
        Channel channel = channelId == null ? null : Channel.named(channelId);
        return messages.deadLetterExhausted(queue, consumerGroup)
                .thenCompose(moved -> count(queue, consumerGroup, channel))
                .thenCompose(stats -> queue.deadLetterGroup(consumerGroup)
                        .map(deadLetters -> count(queue, deadLetters, channel))
                        .orElseGet(() -> CompletableFuture.completedFuture(Stats.NONE))
                        .thenApply(dlq -> new QueueStats(stats, dlq, channelId, consumerGroupId)));
    }

    private CompletableFuture<Stats> count(Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel) {
        return messages.counts(queue, consumerGroup, channel)
                .thenCombine(
                        queries.size(queue, consumerGroup, channel),
                        (counts, size) -> new Stats(counts.visible() + counts.delayed(), counts.inFlight(), size));
    }

    /** Lists the channels that contain messages, sorted by the bytes of their IDs. */
    CompletableFuture<Page<String>> channels(
            String queueId,
            @Nullable String consumerGroupId,
            @Nullable String channelFilter,
            int limit,
            @Nullable String page,
            OciCaller caller) {
        String after = page == null ? null : lastChannel(page);
        OciConsumerGroup source = directory.openConsumerGroup(queueId, consumerGroupId, caller);
        return messages.deadLetterExhausted(source.engineQueue(), source.engineConsumerGroup())
                .thenCompose(moved -> queries.channels(source.engineQueue(), source.engineConsumerGroup()))
                .thenApply(names -> names.stream()
                        .filter(name -> channelFilter == null || channelFilter.equals(name))
                        .dropWhile(name -> after != null && compare(name, after) <= 0)
                        .toList())
                .thenApply(rest -> Page.of(rest, limit, last -> PageToken.encode(TOKEN_PREFIX + last)));
    }

    private static int compare(String left, String right) {
        return Arrays.compareUnsigned(left.getBytes(StandardCharsets.UTF_8), right.getBytes(StandardCharsets.UTF_8));
    }

    /** The last channel of the previous page. */
    private static String lastChannel(String page) {
        String text = PageToken.decode(page);
        if (text.length() <= TOKEN_PREFIX.length() || !text.startsWith(TOKEN_PREFIX)) {
            throw PageToken.invalidToken();
        }
        return text.substring(TOKEN_PREFIX.length());
    }
}
