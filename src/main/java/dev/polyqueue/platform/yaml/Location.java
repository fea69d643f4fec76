package dev.polyqueue.platform.yaml;

import java.util.Comparator;
import java.util.Optional;
import org.snakeyaml.engine.v2.exceptions.Mark;

/**
 * A position in a file.
 *
 * @param file the name of the file, as the user gave it
 * @param line 1-based; 0 if only the file is known
 * @param column 1-based; 0 if only the line is known
 */
public record Location(String file, int line, int column) implements Comparable<Location> {

    private static final Comparator<Location> ORDER = Comparator.comparing(Location::file)
            .thenComparingInt(Location::line)
            .thenComparingInt(Location::column);

    /** The location that stands for a whole file. */
    public static Location of(String file) {
        return new Location(file, 0, 0);
    }

    static Location of(String file, Optional<Mark> mark) {
        return mark.map(found -> new Location(file, found.getLine() + 1, found.getColumn() + 1))
                .orElseGet(() -> of(file));
    }

    @Override
    public int compareTo(Location other) {
        return ORDER.compare(this, other);
    }

    /** Formats the location as compilers do, so that terminals and editors turn it into a link. */
    @Override
    public String toString() {
        if (line == 0) {
            return file;
        }
        return file + ":" + line + (column == 0 ? "" : ":" + column);
    }
}
