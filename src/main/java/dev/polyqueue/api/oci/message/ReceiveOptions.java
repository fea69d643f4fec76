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

    Receive toReceive(OciConsumerGroup source, OciCaller caller) {
        QueueSettings settings = source.queue().settings();
        return new Receive(
                source.engineQueue(),
                source.engineConsumerGroup(),
                channelFilter == null ? null : Channel.named(channelFilter),
                limit,
                millis(visibilityInSeconds, settings.visibilityTimeout()),
                millis(timeoutInSeconds, settings.receiveWait()),
                caller,
                null);
    }

    private static long millis(@Nullable Integer seconds, Duration ofQueue) {
        return seconds == null ? ofQueue.toMillis() : TimeUnit.SECONDS.toMillis(seconds);
    }
}
