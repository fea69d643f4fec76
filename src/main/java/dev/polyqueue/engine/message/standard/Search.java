package dev.polyqueue.engine.message.standard;

import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.ClaimRequest;
import dev.polyqueue.engine.message.Watermarks.Scan;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a claim looks for visible deliveries.
 *
 * @param scans the buckets, in the order in which they are read
 * @param now the time of the queue's account, in epoch milliseconds
 * @param limit how many deliveries to lock at most
 */
record Search(ClaimRequest request, List<Scan> scans, long now, int limit) {

    long queueId() {
        return request.queue().id();
    }

    int consumerGroupId() {
        return request.consumerGroup().id();
    }

    /** The only channel to read; null for any. */
    @Nullable
    String channelName() {
        Channel channel = request.channel();
        return channel == null ? null : channel.name();
    }

    /** Whether released deliveries return to their original position, which may be before the watermark. */
    boolean hasReleases() {
        return request.queue().settings().bucketing() == Bucketing.CHANNEL;
    }

    Search withLimit(int newLimit) {
        return new Search(request, scans, now, newLimit);
    }
}
