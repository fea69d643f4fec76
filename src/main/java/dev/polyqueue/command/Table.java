package dev.polyqueue.command;

import dev.polyqueue.platform.log.PrintableText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Aligned columns. A column without any value is left out, and one of numbers is aligned on the right. */
final class Table {

    private static final String GAP = "  ";

    private final List<String> headings;
    private final List<List<String>> rows = new ArrayList<>();
    private final Set<Integer> numeric = new HashSet<>();

    Table(String... headings) {
        this.headings = List.of(headings);
    }

    /** @param cells one for each heading; null for no value */
    void add(@Nullable Object... cells) {
        List<String> row = new ArrayList<>();
        for (Object cell : cells) {
            if (cell instanceof Number) {
                numeric.add(row.size());
            }
            row.add(PrintableText.escape(Objects.toString(cell, "")));
        }
        rows.add(row);
    }

    List<String> lines() {
        int[] widths = new int[headings.size()];
        for (List<String> row : rows) {
            for (int column = 0; column < widths.length; column++) {
                widths[column] = Math.max(widths[column], width(row.get(column)));
            }
        }
        return Stream.concat(Stream.of(headings), rows.stream())
                .map(row -> line(row, widths))
                .toList();
    }

    private String line(List<String> row, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < widths.length; column++) {
            if (widths[column] > 0) {
                String cell = row.get(column).isEmpty() ? "-" : row.get(column);
                String padding = " ".repeat(Math.max(widths[column], width(headings.get(column))) - width(cell));
                line.append(numeric.contains(column) ? padding + cell : cell + padding)
                        .append(GAP);
            }
        }
        return line.toString().stripTrailing();
    }

    /** A terminal gives an ideograph two cells. */
    private static int width(String text) {
        return text.codePoints()
                .map(point -> Character.isIdeographic(point) ? 2 : 1)
                .sum();
    }
}
