package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.paging.Page;
import dev.polyqueue.api.oci.paging.PageToken;
import dev.polyqueue.api.oci.resource.OciConsumerGroup;
import dev.polyqueue.api.oci.resource.OciQueueDirectory;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.search.MessageQueryService;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Reports a consumer group's message statistics and channels. */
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

    QueueStats stats(String queueId, @Nullable String consumerGroupId, @Nullable String channelId, OciCaller caller) {
        OciConsumerGroup source = directory.openConsumerGroup(queueId, consumerGroupId, caller);
        Queue queue = source.engineQueue();
        ConsumerGroup consumerGroup = source.engineConsumerGroup();
        Channel channel = channelId == null ? null : Channel.named(channelId);
        ConsumerGroup deadLetters = queue.deadLetterGroup(consumerGroup).orElse(null);
        List<ConsumerGroup> groups = deadLetters == null ? List.of(consumerGroup) : List.of(consumerGroup, deadLetters);
        List<MessageCounts> counts = messages.countEach(queue, groups, channel);
        Stats stats = withSize(counts.getFirst(), queue, consumerGroup, channel);
        Stats dlq = deadLetters == null ? Stats.NONE : withSize(counts.get(1), queue, deadLetters, channel);
        return new QueueStats(stats, dlq, channelId, consumerGroupId);
    }

    private Stats withSize(MessageCounts counts, Queue queue, ConsumerGroup consumerGroup, @Nullable Channel channel) {
        return new Stats(
                counts.visible() + counts.delayed(), counts.inFlight(), queries.size(queue, consumerGroup, channel));
    }

    /** Lists the channels that contain messages, sorted by the bytes of their IDs. */
    Page<String> channels(
            String queueId,
            @Nullable String consumerGroupId,
            @Nullable String channelFilter,
            int limit,
            @Nullable String page,
            OciCaller caller) {
        String after = page == null ? "" : lastChannel(page);
        OciConsumerGroup source = directory.openConsumerGroup(queueId, consumerGroupId, caller);
        List<String> rest =
                queries.channels(source.engineQueue(), source.engineConsumerGroup(), channelFilter, after, limit + 1);
        return Page.of(rest, limit, last -> PageToken.encode(TOKEN_PREFIX + last));
    }

    /** The last channel of the previous page. */
    private static String lastChannel(String page) {
        String text = PageToken.decode(page);
        if (text.length() <= TOKEN_PREFIX.length() || !text.startsWith(TOKEN_PREFIX) || text.indexOf(0) >= 0) {
            throw PageToken.invalidToken();
        }
        return text.substring(TOKEN_PREFIX.length());
    }
}
