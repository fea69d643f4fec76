package dev.polyqueue.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Collects the times of tests with an SDK from their reports, which include setup and teardown. */
final class SdkTests {

    static final String POLYQUEUE = "Polyqueue";
    static final String BASELINE = "Baseline";
    static final String ELASTICMQ = "ElasticMQ";
    static final String MOTO = "moto";

    /** The files in {@code bench/queues}, and the test that uses only the SDK. */
    static final List<String> SHAPES = List.of("two", "twenty", "alone");

    /** The tests whose cost beyond that of "alone" is the client's and the server's. */
    private static final List<String> SMALL = List.of("two", "twenty", "exactly");

    private static final String CONSUMER = "a real consumer with a 20-second poll, ";
    private static final Pattern TEST_CASE = Pattern.compile("<testcase [^>]*name=\"test_(\\w+)[^>]* time=\"([0-9.]+)");
    private static final Map<String, String> TITLES = Map.ofEntries(
            Map.entry("three_messages", "a queue and three messages"),
            Map.entry("a_hundred_messages", "a hundred messages, in tens"),
            Map.entry("a_topic", "a topic, and ten publishes to a queue"),
            Map.entry("two", "one send and one check, with two queues"),
            Map.entry("twenty", "the same with twenty queues and ten subscriptions"),
            Map.entry("exactly", "two queues, and `exactly=1`"),
            Map.entry("alone", "only the SDK's new client and send"),
            Map.entry("retries", "three retries and a dead letter"),
            Map.entry("boto3_thread", CONSUMER + "a boto3 thread"),
            Map.entry("celery", CONSUMER + "Celery"),
            Map.entry("oci_loop", CONSUMER + "an OCI loop"),
            Map.entry("mns_loop", CONSUMER + "an MNS loop"),
            Map.entry("spring", CONSUMER + "`@SqsListener`"),
            Map.entry("jms", CONSUMER + "Amazon's JMS library"),
            Map.entry("sqs_consumer", CONSUMER + "`sqs-consumer`"));

    private record Test(String client, String name) {}

    /** By test, and then by server. */
    private final Map<Test, Map<String, List<Double>>> millis = new LinkedHashMap<>();

    /** Reads pytest's XML report. */
    void addPytest(String client, String server, Path report) throws IOException {
        TEST_CASE
                .matcher(Files.readString(report))
                .results()
                .forEach(
                        test -> add(new Test(client, test.group(1)), server, Double.parseDouble(test.group(2)) * 1000));
    }

    /** Reads and deletes a report whose lines have a test's name and its milliseconds. */
    void addLines(String client, String server, Path report) throws IOException {
        for (String line : Files.readAllLines(report)) {
            String[] words = line.split(" ");
            add(new Test(client, words[0]), server, Double.parseDouble(words[1]));
        }
        Files.delete(report);
    }

    private void add(Test test, String server, double time) {
        millis.computeIfAbsent(test, any -> new LinkedHashMap<>())
                .computeIfAbsent(server, any -> new ArrayList<>())
                .add(time);
    }

    String markdown() {
        StringBuilder table = new StringBuilder("""
                ## Tests with an SDK

                Milliseconds for one test: the median, with the range in parentheses.

                | Test | Polyqueue | ElasticMQ | Our ratio | moto | Our ratio | Baseline | Our ratio | Beyond the SDK |
                | --- | --: | --: | --: | --: | --: | --: | --: | --: |
                """);
        millis.forEach((test, servers) -> {
            List<Double> ours = servers.get(POLYQUEUE);
            table.append("| %s: %s | %s".formatted(test.client, TITLES.get(test.name), describe(ours)));
            for (String peer : List.of(ELASTICMQ, MOTO, BASELINE)) {
                List<Double> theirs = servers.get(peer);
                table.append(
                        theirs == null
                                ? " | |"
                                : " | %s | %.2f"
                                        .formatted(describe(theirs), Starts.median(ours) / Starts.median(theirs)));
            }
            boolean hasRatio = servers.containsKey(BASELINE) && SMALL.contains(test.name);
            table.append(
                    hasRatio ? " | %.2f |\n".formatted(ownCost(test, POLYQUEUE) / ownCost(test, BASELINE)) : " | |\n");
        });
        return table.toString();
    }

    private double ownCost(Test test, String server) {
        return Starts.median(millis.get(test).get(server))
                - Starts.median(millis.get(new Test(test.client, "alone")).get(server));
    }

    private static String describe(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return "%.0f (%.0f to %.0f)".formatted(Starts.median(values), sorted.get(0), sorted.get(sorted.size() - 1));
    }
}
