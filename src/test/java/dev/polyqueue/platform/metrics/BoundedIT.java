package dev.polyqueue.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The number of queues with their own series in Prometheus is limited. */
class BoundedIT {

    @Test
    @Slow
    void queuesBeyondTheConfiguredNumberShareOneSeries() {
        try (TestServer server = TestServer.start("polyqueue.metrics.queues=2", "polyqueue.metrics.refresh=0s")) {
            Requests requests = new Requests(server.url());
            for (String queue : new String[] {"a", "b", "c", "d"}) {
                requests.sqs("CreateQueue", "{'QueueName':'" + queue + "'}");
                requests.sqs("SendMessage", "{'QueueUrl':'" + queue + "','MessageBody':'x'}");
            }

            Scrape scrape = Scrape.of(server.url());

            assertThat(scrape.count("polyqueue_queue_messages", "state=\"visible\""))
                    .isEqualTo(3);
            assertThat(scrape.sum("polyqueue_queue_messages", "queue=\"a\"", "state=\"visible\""))
                    .isEqualTo(1);
            assertThat(scrape.sum("polyqueue_queue_messages", "queue=\"others\"", "state=\"visible\""))
                    .isEqualTo(2);
            assertThat(scrape.sum("polyqueue_sent_messages_total", "queue=\"others\""))
                    .isEqualTo(2);
            assertThat(scrape.sum("polyqueue_queues", "api=\"sqs\"")).isEqualTo(4);
        }
    }

    @Test
    void tagValuesBeyondTheLimitShareOneSeries() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        registry.config().meterFilter(new TagCardinalityFilter("oci_queue.", 1, "resourceId"));

        for (String queue : new String[] {"a", "b", "c", "a"}) {
            registry.counter("oci_queue.messages_count", "resourceId", queue).increment();
            registry.counter("another", "resourceId", queue).increment();
        }

        assertThat(registry.get("oci_queue.messages_count")
                        .tag("resourceId", "a")
                        .counter()
                        .count())
                .isEqualTo(2);
        assertThat(registry.get("oci_queue.messages_count")
                        .tag("resourceId", "others")
                        .counter()
                        .count())
                .isEqualTo(2);
        assertThat(registry.find("another").counters()).hasSize(3);
    }

    @Test
    void functionsAndMappingsAreLimitedByAllTheirLabelsTogether() {
        MetricsConfiguration configuration = new MetricsConfiguration();
        MetricsConfiguration.Settings settings = new MetricsConfiguration.Settings(2, Duration.ZERO);
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        registry.config()
                .meterFilter(configuration.measuredFunctions(settings))
                .meterFilter(configuration.measuredMappings(settings));

        for (int i = 0; i < 16; i++) {
            Tags function = Tags.of("function", "f" + (i & 1), "account", "a" + (i & 2), "region", "r" + (i & 4));
            registry.counter("polyqueue.function.invocations", function).increment();
            registry.counter("polyqueue.mapping.messages", function.and("queue", "q" + (i & 8)))
                    .increment();
        }

        assertThat(registry.find("polyqueue.function.invocations").counters()).hasSize(3);
        assertThat(registry.find("polyqueue.mapping.messages").counters()).hasSize(3);
        assertThat(registry.get("polyqueue.mapping.messages")
                        .tags("function", "others", "account", "", "region", "", "queue", "")
                        .counter()
                        .count())
                .isEqualTo(14);
    }
}
