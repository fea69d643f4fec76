package dev.polyqueue.provisioning;

import java.util.List;
import java.util.function.BiPredicate;

/**
 * Why files are applied, which decides whether an earlier version may return.
 *
 * @param isStart false for {@code plan} and {@code apply}, which a person asks for
 * @param isRunning tells whether another server runs with a version of a record. It may wait
 */
record Occasion(boolean isStart, BiPredicate<FileRecord, String> isRunning) {

    static final Occasion COMMAND = new Occasion(false, (_, _) -> false);

    /** Whether one of these versions of a record is in use on another server. */
    boolean runsAny(FileRecord record, List<String> versions) {
        return versions.stream().anyMatch(version -> isRunning.test(record, version));
    }
}
