package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.resource.OciConsumerGroup;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.queue.QueueSettings;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The parameters of GetMessages. Durations that are null are those of the queue. */
record ReceiveOptions(
        @Nullable Integer visibilityInSeconds,
        @Nullable Integer timeoutInSeconds,
        int limit,
        @Nullable String channelFilter) {

    /** The limit of a response (contract section 6.1). Messages that would exceed it stay visible. */
    private static final int MAX_RESPONSE_BYTES = 2 * 1024 * 1024;

    /** Room for what 20 messages have besides content and attributes, such as receipts and channels. */
    private static final int MAX_ENVELOPES_BYTES = 20 * 1024;

    Receive toReceive(OciConsumerGroup source, OciCaller caller) {
        QueueSettings settings = source.queue().settings();
        return new Receive(
                source.engineQueue(),
                source.engineConsumerGroup(),
                channelFilter == null ? null : Channel.named(channelFilter),
                limit,
                MAX_RESPONSE_BYTES - MAX_ENVELOPES_BYTES,
                millis(visibilityInSeconds, settings.visibilityTimeout()),
                millis(timeoutInSeconds, settings.receiveWait()),
                caller,
                null);
    }

    private static long millis(@Nullable Integer seconds, Duration ofQueue) {
        return seconds == null ? ofQueue.toMillis() : TimeUnit.SECONDS.toMillis(seconds);
    }
}
