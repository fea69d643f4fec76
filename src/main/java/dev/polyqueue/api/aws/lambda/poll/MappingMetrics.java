package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.api.aws.lambda.invoke.Outcome;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.metrics.SeriesLimit;
import dev.polyqueue.platform.metrics.SeriesLimiter;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Tag;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Counts the messages of each mapping, like the event count metrics of Lambda in CloudWatch. */
@Component
class MappingMetrics implements MappingObserver {

    /** Not the mapping's ID, because a mapping that is created anew has the same labels. */
    private record Key(QueueKey queue, String function) {

        static Key of(EventSourceMapping mapping) {
            return new Key(mapping.queue(), mapping.function().name());
        }

        List<Tag> tags() {
            return List.of(
                    Tag.of("function", function),
                    Tag.of("account", queue.account()),
                    Tag.of("region", queue.region()),
                    Tag.of("queue", queue.name()));
        }
    }

    private final SeriesLimit<Key> series;

    MappingMetrics(SeriesLimiter limiter, FunctionRegistry functions) {
        this.series = limiter.create(Key::tags, () -> existing(functions)::contains);
    }

    private static Set<Key> existing(FunctionRegistry functions) {
        return functions.current().mappings().stream().map(Key::of).collect(Collectors.toSet());
    }

    @Override
    public void invoked(EventSourceMapping mapping, Outcome.Kind outcome, String reason, int messages) {
        if (outcome.hasReachedFunction()) {
            count(mapping, "invoked", messages);
        }
    }

    @Override
    public void failed(EventSourceMapping mapping, Queue queue, List<Receipt> receipts, String reason) {
        count(mapping, "failed", receipts.size());
    }

    @Override
    public void filtered(EventSourceMapping mapping, Queue queue, List<Receipt> receipts) {
        count(mapping, "filtered", receipts.size());
    }

    private void count(EventSourceMapping mapping, String event, int messages) {
        series.meter(
                        Key.of(mapping),
                        event,
                        Counter.class,
                        (registry, tags) -> Counter.builder("polyqueue.mapping.messages")
                                .description("messages that this server received for the function, by outcome")
                                .tags(tags.and("event", event))
                                .register(registry))
                .increment(messages);
    }
}
