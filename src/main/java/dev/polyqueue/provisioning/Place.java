package dev.polyqueue.provisioning;

import java.util.Comparator;

/**
 * A position in a queue file.
 *
 * @param file the name of the file, as the user gave it
 * @param line from 1; 0 if only the file is known
 * @param column from 1; 0 if only the line is known
 */
public record Place(String file, int line, int column) implements Comparable<Place> {

    private static final Comparator<Place> ORDER =
            Comparator.comparing(Place::file).thenComparingInt(Place::line).thenComparingInt(Place::column);

    /** The place that stands for a whole file. */
    public static Place of(String file) {
        return new Place(file, 0, 0);
    }

    @Override
    public int compareTo(Place other) {
        return ORDER.compare(this, other);
    }

    /** Formats the place as compilers do, so that terminals and editors turn it into a link. */
    @Override
    public String toString() {
        if (line == 0) {
            return file;
        }
        return file + ":" + line + (column == 0 ? "" : ":" + column);
    }
}
