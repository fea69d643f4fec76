package dev.polyqueue.bench;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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

    /**
     * Like {@link #create}, but on Citus each worker gets the same number of queues. Otherwise, with only a few queues,
     * the hashes of their IDs would decide the result.
     */
    static Queues createBalanced(Deployment deployment, Api api, int count) throws IOException, SQLException {
        Database database = deployment.database();
        List<Long> workers = database == null ? List.of() : database.workers();
        if (workers.isEmpty()) {
            return create(deployment, api, count);
        }
        List<Long> vacancies = new ArrayList<>();
        IntStream.range(0, count).forEach(i -> vacancies.add(workers.get(i % workers.size())));
        List<Api.Queue> queues = new ArrayList<>();
        try (Client client = deployment.connect()) {
            while (!vacancies.isEmpty()) {
                String name = "bench-" + UUID.randomUUID();
                Api.Queue queue = api.createQueue(client, name);
                if (vacancies.remove(database.workerOf(name))) {
                    queues.add(queue);
                } else {
                    client.call(api.deleteQueue(queue));
                }
            }
        }
        return new Queues(deployment, api, queues);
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
