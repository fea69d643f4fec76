package dev.polyqueue.api.oci.message;

import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.engine.message.SentMessage;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import org.springframework.stereotype.Component;

/** Counts messages by queue, like the namespace {@code oci_queue} of OCI Monitoring (contract section 6.2). */
@Component
class OciMetrics {

    private final MeterRegistry registry;

    OciMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    void countPut(OciQueue queue, List<SentMessage> sent) {
        count(
                queue,
                "put",
                sent.stream().filter(message -> !message.duplicate()).count());
        long dropped = sent.stream().filter(SentMessage::dropped).count();
        if (dropped > 0) {
            Counter.builder("oci_queue.dropped_messages_count")
                    .description("messages that matched no consumer group's filter")
                    .tag("resourceId", queue.id())
                    .register(registry)
                    .increment(dropped);
        }
    }

    void countGet(OciQueue queue, int messages) {
        if (messages > 0) {
            count(queue, "get", messages);
        }
    }

    private void count(OciQueue queue, String direction, long messages) {
        Counter.builder("oci_queue.messages_count")
                .description("messages sent and received, by direction")
                .tag("resourceId", queue.id())
                .tag("direction", direction)
                .register(registry)
                .increment(messages);
    }
}
