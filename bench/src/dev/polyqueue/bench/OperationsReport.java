package dev.polyqueue.bench;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** The times of all operations as one Markdown table, worst ratio first, and as CSV. A missing figure is NaN. */
final class OperationsReport {

    private static final int MAX_REASON = 200;

    private record Row(String name, int small, int large) {}

    private record Cell(String row, int size, String contender) {}

    private record Failure(String contender, String row) {}

    private final Map<String, Row> rows = new LinkedHashMap<>();
    private final Map<Cell, List<Double>> millis = new LinkedHashMap<>();
    private final Map<Failure, String> failures = new LinkedHashMap<>();

    void add(String row, Suite suite, int size, String contender, List<Double> times) {
        rows.putIfAbsent(row, new Row(row, suite.small(), suite.large()));
        millis.computeIfAbsent(new Cell(row, size, contender), any -> new ArrayList<>())
                .addAll(times);
    }

    void addFailure(String contender, String row, int size, String reason) {
        String line = "`%s` at %s, size %d: `%s`"
                .formatted(
                        contender, row, size, StringUtils.abbreviate(StringUtils.normalizeSpace(reason), MAX_REASON));
        if (failures.putIfAbsent(new Failure(contender, row), line) == null) {
            Benchmark.log(line);
        }
    }

    boolean hasFailed(String contender) {
        return failures.keySet().stream().anyMatch(failure -> failure.contender.equals(contender));
    }

    String markdown() {
        StringBuilder text = new StringBuilder("# Operations\n\n" + Benchmark.machine() + "\n");
        text.append("""
                Times are medians in milliseconds, and two figures are for the two sizes. Growth is the second time divided
                by the first. The last columns divide Polyqueue's time by the other's. The baseline, if any, is in parentheses.

                | Operation | Sizes | Time | Growth | ElasticMQ | moto | SQS |
                | --- | ---: | ---: | ---: | ---: | ---: | ---: |
                """);
        rows.values().stream()
                .sorted(Comparator.comparingDouble(this::worstRatio).reversed())
                .forEach(row -> text.append(line(row)));
        text.append("\nNot timed: most of `openapi/server.yaml`, whose probes and imitations belong to no API.\n");
        if (!failures.isEmpty()) {
            text.append("\nThese failed, and so dropped out with the operations that run with them:\n\n");
            failures.values().forEach(line -> text.append("* ").append(line).append('\n'));
        }
        return text.toString();
    }

    String csv() {
        StringBuilder csv = new StringBuilder("operation,size,contender,samples,median_ms\n");
        millis.forEach((cell, times) -> csv.append("\"%s\",%d,%s,%d,%.4f\n"
                .formatted(cell.row, cell.size, cell.contender, times.size(), Starts.median(times))));
        return csv.toString();
    }

    private String line(Row row) {
        List<String> cells = new ArrayList<>(List.of(row.name, "%,d / %,d".formatted(row.small, row.large)));
        cells.add(cell(jar -> times(row, row.name, jar)));
        ratios(row).forEach(ratio -> cells.add(cell(ratio)));
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private double worstRatio(Row row) {
        return ratios(row)
                .flatMapToDouble(ratio -> DoubleStream.of(ratio.apply(Operations.POLYQUEUE)))
                .filter(Double::isFinite)
                .max()
                .orElse(0);
    }

    /** The figures in each column of ratios, for either jar. */
    private Stream<Function<String, double[]>> ratios(Row row) {
        Function<String, double[]> own = jar -> times(row, row.name, jar);
        return Stream.of(
                own.andThen(times -> new double[] {times[1] / times[0]}),
                own.andThen(times -> divide(times, times(row, row.name, Benchmark.PEER))),
                own.andThen(times -> divide(times, times(row, row.name, Operations.MOTO))),
                jar -> divide(own.apply(jar), times(row, CycleOperations.sqsRowFor(row.name), jar)));
    }

    private double[] times(Row sizes, String row, String contender) {
        return Stream.of(sizes.small, sizes.large)
                .map(size -> millis.get(new Cell(row, size, contender)))
                .mapToDouble(times -> times == null ? Double.NaN : Starts.median(times))
                .toArray();
    }

    private static double[] divide(double[] own, double[] other) {
        return new double[] {own[0] / other[0], own[1] / other[1]};
    }

    private static String cell(Function<String, double[]> figures) {
        String before = format(figures.apply(Operations.BASELINE));
        return format(figures.apply(Operations.POLYQUEUE)) + (before.isEmpty() ? "" : " (" + before + ")");
    }

    private static String format(double[] figures) {
        return DoubleStream.of(figures).allMatch(Double::isNaN)
                ? ""
                : DoubleStream.of(figures)
                        .mapToObj(figure -> Double.isNaN(figure) ? "-" : "%.2f".formatted(figure))
                        .collect(joining(" / "));
    }
}
