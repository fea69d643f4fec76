package dev.polyqueue.api.aws.cloudformation;

import static dev.polyqueue.api.aws.cloudformation.TemplateException.attempt;

import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the mistakes and warnings of a conversion, so that one mistake does not hide the others. */
final class Findings {

    private final Problems problems;
    private final Problems warnings = new Problems();

    /** A value is reported as missing only where it is first needed. */
    private final Set<String> missingKeys = new HashSet<>();

    /** Templates give the same tags to all their resources, so skipped tags share one warning. */
    private int skippedTags;

    private @Nullable TemplateException firstSkippedTag;

    Findings(Problems problems) {
        this.problems = problems;
    }

    void error(Location location, String text) {
        problems.add(location, text);
    }

    int errorCount() {
        return problems.count();
    }

    void warn(Location location, String text) {
        warnings.add(location, text);
    }

    /** Returns a step's result, or records its mistake. */
    <T> Optional<T> report(Supplier<@Nullable T> step) {
        return attempt(step, failure -> {
            if (failure.key().isEmpty() || missingKeys.add(failure.key())) {
                error(failure.location(), failure.getMessage());
            }
        });
    }

    /** Joins the results for all items, and records the mistakes. */
    <T, R> List<R> reportEach(List<T> items, Function<T, List<R>> step) {
        List<R> results = new ArrayList<>();
        items.forEach(item -> report(() -> step.apply(item)).ifPresent(results::addAll));
        return results;
    }

    /** Like {@link #report}, but a missing value only leaves something out. */
    <T> Optional<T> reportOrSkip(String what, Supplier<@Nullable T> step) {
        return reportUnlessMissing(step, missing -> warnOfSkipping(what, missing));
    }

    /** Like {@link #reportOrSkip}, for a step that reads tags. */
    <T> Optional<T> reportOrSkipTag(Supplier<@Nullable T> step) {
        return reportUnlessMissing(step, missing -> {
            if (skippedTags++ == 0) {
                firstSkippedTag = missing;
            }
        });
    }

    <T> Optional<T> reportUnlessMissing(Supplier<@Nullable T> step, Consumer<TemplateException> ifMissing) {
        return attempt(step, failure -> {
            if (failure.isMissingValue()) {
                ifMissing.accept(failure);
            } else {
                error(failure.location(), failure.getMessage());
            }
        });
    }

    private void warnOfSkipping(String what, TemplateException missing) {
        warn(missing.location(), "skipping " + what + " because " + missing.getMessage());
    }

    /** Returns the warnings, once the conversion has ended. */
    List<String> warnings() {
        if (firstSkippedTag != null) {
            warnOfSkipping(skippedTags == 1 ? "a tag" : skippedTags + " tags, the first", firstSkippedTag);
        }
        return warnings.lines();
    }
}
