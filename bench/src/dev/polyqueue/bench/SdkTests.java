package dev.polyqueue.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Collects the times of the tests in {@code bench/python} from pytest's reports, which include setup and teardown. */
final class SdkTests {

    static final String POLYQUEUE = "Polyqueue";
    static final String ELASTICMQ = "ElasticMQ";
    static final String MOTO = "moto";

    private static final Pattern TEST_CASE = Pattern.compile("<testcase [^>]*name=\"(test_\\w+)[^>]* time=\"([0-9.]+)");
    private static final Map<String, String> TITLES = Map.of(
            "test_three_messages", "boto3: a queue and three messages",
            "test_a_hundred_messages", "boto3: a hundred messages, in tens",
            "test_a_topic", "boto3: a topic, and ten publishes to a queue",
            "test_the_tutorial", "pytest: the tutorial's first test, without `exactly`",
            "test_the_tutorial_with_exactly", "pytest: the same with `exactly=1`");

    /** By test, and then by server. */
    private final Map<String, Map<String, List<Double>>> millis = new LinkedHashMap<>();

    void add(String server, Path report) throws IOException {
        TEST_CASE
                .matcher(Files.readString(report))
                .results()
                .forEach(test -> millis.computeIfAbsent(TITLES.get(test.group(1)), any -> new LinkedHashMap<>())
                        .computeIfAbsent(server, any -> new ArrayList<>())
                        .add(Double.parseDouble(test.group(2)) * 1000));
    }

    String markdown() {
        StringBuilder table = new StringBuilder("""
                ## Tests with an SDK

                Milliseconds for one test: the median, with the range in parentheses.

                | Test | Polyqueue | ElasticMQ | Our ratio | moto | Our ratio |
                | --- | --: | --: | --: | --: | --: |
                """);
        millis.forEach((test, servers) -> {
            List<Double> ours = servers.get(POLYQUEUE);
            table.append("| ").append(test).append(" | ").append(describe(ours));
            for (String peer : List.of(ELASTICMQ, MOTO)) {
                List<Double> theirs = servers.get(peer);
                table.append(
                        theirs == null
                                ? " | |"
                                : " | %s | %.2f"
                                        .formatted(describe(theirs), Starts.median(ours) / Starts.median(theirs)));
            }
            table.append(" |\n");
        });
        return table.toString();
    }

    private static String describe(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return "%.0f (%.0f to %.0f)".formatted(Starts.median(values), sorted.get(0), sorted.get(sorted.size() - 1));
    }
}
