package dev.polyqueue.api.oci.queue;

import dev.polyqueue.api.oci.validation.ChannelId;
import dev.polyqueue.api.oci.validation.Identifier;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of PurgeQueue.
 *
 * @param channelIds default: all messages
 * @param consumerGroupId a consumer group's OCID, or {@code all}. Default: the primary consumer group
 */
record PurgeQueueDetails(
        @NotNull PurgeType purgeType,
        @Size(min = 1, max = 256) @Nullable List<@ChannelId String> channelIds,
        @Identifier @Nullable String consumerGroupId) {}
