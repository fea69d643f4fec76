package dev.polyqueue.platform.metrics;

import dev.polyqueue.testing.Http;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The metrics as Prometheus scrapes them.
 *
 * @param values the values by series, which is the name with labels as written
 */
record Scrape(Map<String, Double> values) {

    /** @param server the server's URL, without a slash at the end */
    static Scrape of(String server) {

        Map<String, Double> values = new LinkedHashMap<>();
        Http.get(server + "/actuator/prometheus")
                .body()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .forEach(line -> {
                    int space = line.lastIndexOf(' ');
                    values.put(line.substring(0, space), Double.valueOf(line.substring(space + 1)));
                });
        return new Scrape(values);
    }

    /** The names of all series. */
    Set<String> names() {
        Set<String> names = new TreeSet<>();
        values.keySet().forEach(series -> names.add(series.replaceFirst("\\{.*", "")));
        return names;
    }

    /** The sum of all series with the name whose labels contain all given texts, such as {@code queue="orders"}. */
    double sum(String name, String... labels) {
        return values.entrySet().stream()
                .filter(series -> series.getKey().startsWith(name + "{"))
                .filter(series -> Set.of(labels).stream().allMatch(series.getKey()::contains))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    /** The number of series with the name and the label. */
    long count(String name, String label) {
        return values.keySet().stream()
                .filter(series -> series.startsWith(name + "{") && series.contains(label))
                .count();
    }
}
