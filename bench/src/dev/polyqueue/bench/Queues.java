package dev.polyqueue.bench;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** New queues on a contender. */
record Queues(Deployment deployment, Api api, List<Api.Queue> list) {

    /** The counts of large queues may be old at first. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    static Queues create(Deployment deployment, Api api, int count) throws IOException {
        String prefix = "bench-" + UUID.randomUUID() + "-";
        try (Client client = deployment.connect()) {
            return new Queues(
                    deployment,
                    api,
                    IntStream.range(0, count)
                            .mapToObj(i -> api.createQueue(client, prefix + i))
                            .toList());
        }
    }

    Api.Queue first() {
        return list.get(0);
    }

    /** Deletes the queues, after checking that they hold that many messages in all. */
    void delete(long expected) throws IOException {
        try (Client client = deployment.connect()) {
            Instant deadline = Instant.now().plus(PATIENCE);
            for (long count = count(client); count != expected; count = count(client)) {
                if (Instant.now().isAfter(deadline)) {
                    throw new IllegalStateException("The queues hold " + count + " messages, not " + expected);
                }
                client.runFor(Duration.ofMillis(500));
            }
            list.forEach(queue -> client.call(api.deleteQueue(queue)));
        }
    }

    private long count(Client client) {
        return list.stream().mapToLong(queue -> api.count(client, queue)).sum();
    }
}
