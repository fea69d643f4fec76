package dev.polyqueue.provisioning;

import java.util.List;
import java.util.function.Predicate;

/**
 * Why files are applied, which decides whether an earlier version may return.
 *
 * @param isStart false for {@code plan} and {@code apply}, which a person asks for
 * @param isRunning tells whether another server runs with a {@linkplain FileRecord#qualified version}. It may wait
 */
record Occasion(boolean isStart, Predicate<String> isRunning) {

    static final Occasion COMMAND = new Occasion(false, version -> false);

    /** Whether one of a record's versions is in use on another server. */
    boolean runsAny(FileRecord record, List<String> versions) {
        return versions.stream().map(record::qualified).anyMatch(isRunning);
    }
}
