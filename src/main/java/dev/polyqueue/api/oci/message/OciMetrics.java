package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.Ocid;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.engine.message.SentMessage;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.platform.metrics.SeriesLimit;
import dev.polyqueue.platform.metrics.SeriesLimiter;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Tag;
import java.util.List;
import org.springframework.stereotype.Component;

/** Counts messages by queue, like the namespace {@code oci_queue} of OCI Monitoring (contract section 6.2). */
@Component
class OciMetrics {

    private final SeriesLimit<QueueKey> series;

    OciMetrics(SeriesLimiter limiter, QueueService queues) {
        this.series = limiter.create(
                key -> List.of(Tag.of("resourceId", Ocid.of(key).toString())),
                () -> key -> queues.find(key).isPresent());
    }

    void countPut(OciQueue queue, List<SentMessage> sent) {
        count(
                queue,
                "put",
                sent.stream().filter(message -> !message.duplicate()).count());
        long dropped = sent.stream().filter(SentMessage::dropped).count();
        if (dropped > 0) {
            series.meter(
                            queue.key(),
                            "dropped",
                            Counter.class,
                            (registry, tags) -> Counter.builder("oci_queue.dropped_messages_count")
                                    .description("messages that matched no consumer group's filter")
                                    .tags(tags)
                                    .register(registry))
                    .increment(dropped);
        }
    }

    void countGet(OciQueue queue, int messages) {
        if (messages > 0) {
            count(queue, "get", messages);
        }
    }

    private void count(OciQueue queue, String direction, long messages) {
        series.meter(
                        queue.key(),
                        direction,
                        Counter.class,
                        (registry, tags) -> Counter.builder("oci_queue.messages_count")
                                .description("messages sent and received, by direction")
                                .tags(tags.and("direction", direction))
                                .register(registry))
                .increment(messages);
    }
}
