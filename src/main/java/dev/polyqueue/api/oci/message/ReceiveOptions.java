package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.OciCaller;
import dev.polyqueue.api.oci.resource.OciConsumerGroup;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.queue.QueueSettings;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The parameters of GetMessages. A null duration means the queue's default. */
record ReceiveOptions(
        @Nullable Integer visibilityInSeconds,
        @Nullable Integer timeoutInSeconds,
        int limit,
        @Nullable String channelFilter) {

    /** The maximum response size (contract section 6.1). Messages that would exceed it stay visible. */
    private static final int MAX_RESPONSE_BYTES = 2 * 1024 * 1024;

    /** The space reserved for the other fields of 20 messages, such as receipts and channels. */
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

    private static long millis(@Nullable Integer seconds, Duration queueDefault) {
        return seconds == null ? queueDefault.toMillis() : TimeUnit.SECONDS.toMillis(seconds);
    }
}
