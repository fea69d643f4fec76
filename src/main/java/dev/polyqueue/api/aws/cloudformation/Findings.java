package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.api.aws.cloudformation.TemplateException.Reason;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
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

    void warn(Location location, String text) {
        warnings.add(location, text);
    }

    /** Runs a step, and records its mistake. */
    void report(Runnable step) {
        attempt(step)
                .filter(e -> e.key.isEmpty() || missingKeys.add(e.key))
                .ifPresent(e -> error(e.location, e.getMessage()));
    }

    /** Like {@link #report}, but a missing value only leaves something out. Returns whether the step succeeded. */
    boolean reportOrSkip(String what, Runnable step) {
        return run(step, missing -> warnOfSkipping(what, missing));
    }

    /** Like {@link #reportOrSkip}, for a step that reads tags. */
    void reportOrSkipTag(Runnable step) {
        run(step, missing -> {
            if (skippedTags++ == 0) {
                firstSkippedTag = missing;
            }
        });
    }

    private boolean run(Runnable step, Consumer<TemplateException> ifMissing) {
        Optional<TemplateException> failure = attempt(step);
        failure.ifPresent(e -> {
            if (e.reason == Reason.MISSING) {
                ifMissing.accept(e);
            } else {
                error(e.location, e.getMessage());
            }
        });
        return failure.isEmpty();
    }

    private void warnOfSkipping(String what, TemplateException missing) {
        warn(missing.location, "skipping " + what + " because " + missing.getMessage());
    }

    /** Returns the warnings, once the conversion has ended. */
    List<String> warnings() {
        if (firstSkippedTag != null) {
            warnOfSkipping(skippedTags == 1 ? "a tag" : skippedTags + " tags, the first", firstSkippedTag);
        }
        return warnings.lines();
    }

    /** Runs a step, and returns its failure unless that ends the whole conversion. */
    static Optional<TemplateException> attempt(Runnable step) {
        try {
            step.run();
            return Optional.empty();
        } catch (TemplateException e) {
            if (e.reason == Reason.TOO_LARGE) {
                throw e;
            }
            return Optional.of(e);
        }
    }
}
