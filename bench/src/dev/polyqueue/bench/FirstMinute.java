package dev.polyqueue.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Runs small tests on servers that have just started, and reports their times as ratios to the first server's. */
final class FirstMinute {

    private static final int TESTS = 200;
    private static final int MESSAGES = 3;
    private static final Api SQS = new SqsApi(false);
    private static final List<ToDoubleFunction<Round>> COLUMNS =
            List.of(Round::start, Round::tests, round -> round.start + round.tests);

    private final Map<String, List<Round>> rounds = new LinkedHashMap<>();

    private record Round(double start, double tests, double mebibytes) {}

    /** @param begin the {@link System#nanoTime} at which the server's process was started */
    void runTests(String server, Deployment deployment, long begin) throws IOException {
        long ready = System.nanoTime();
        try (Client client = deployment.connect()) {
            for (int i = 0; i < TESTS; i++) {
                runTest(client, "test-" + i);
            }
        }
        Round round =
                new Round((ready - begin) / 1e9, (System.nanoTime() - ready) / 1e9, deployment.mebibytesWithChildren());
        rounds.computeIfAbsent(server, any -> new ArrayList<>()).add(round);
        Benchmark.log("%5.1f s + %5.1f s  %s".formatted(round.start, round.tests, server));
    }

    private static void runTest(Client client, String name) {
        Api.Queue queue = SQS.createQueue(client, name);
        for (int i = 0; i < MESSAGES; i++) {
            List<Message> sent = List.of(new Message(i, 0));
            client.call(SQS.send(queue, sent));
            List<Api.Received> received = SQS.received(client.call(SQS.receive(queue, queue.address(), 1, 2)));
            if (!received.stream().map(Api.Received::message).toList().equals(sent)) {
                throw new IllegalStateException("Sent " + sent + ", but received " + received);
            }
            client.call(SQS.delete(queue, queue.address(), received));
        }
        if (SQS.count(client, queue) != 0) {
            throw new IllegalStateException("The queue " + name + " is not empty");
        }
        client.call(SQS.deleteQueue(queue));
    }

    String markdown() {
        List<Round> peer = rounds.values().iterator().next();
        StringBuilder table = new StringBuilder("""
                ## The first minute

                Seconds: the median of %d rounds, with the range in parentheses. Ratios are to ElasticMQ.

                | Server | Start | Ratio | %d tests | Ratio | Both | Ratio | MiB afterward |
                | --- | --: | --: | --: | --: | --: | --: | --: |
                """.formatted(peer.size(), TESTS));
        rounds.forEach((server, own) -> {
            table.append("| ").append(server);
            for (ToDoubleFunction<Round> column : COLUMNS) {
                List<Double> values = sorted(own, column);
                double median = Starts.median(values);
                double ratio = median / Starts.median(sorted(peer, column));
                table.append(" | %.1f (%.1f to %.1f) | %.2f"
                        .formatted(median, values.get(0), values.get(values.size() - 1), ratio));
            }
            table.append(" | %.0f |\n".formatted(Starts.median(sorted(own, Round::mebibytes))));
        });
        return table.toString();
    }

    private static List<Double> sorted(List<Round> rounds, ToDoubleFunction<Round> column) {
        return rounds.stream().map(column::applyAsDouble).sorted().toList();
    }
}
