package dev.polyqueue.api.aws.cloudformation;

import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Signals a value in a template that cannot be resolved. */
final class TemplateException extends RuntimeException {

    enum Reason {
        /** Only a deployment knows the value, but the user can supply it. */
        MISSING,
        /** CloudFormation would refuse it too. */
        INVALID,
        /** The template has used up its budget, so nothing more can be resolved. */
        TOO_LARGE
    }

    private final Reason reason;
    private final transient Location location;
    private final String key;

    /** @param text what is wrong and how to fix it, without a full stop */
    TemplateException(Reason reason, Location location, String text) {
        this(reason, location, text, "");
    }

    TemplateException(Reason reason, Location location, String text, String key) {
        super(Problems.shorten(text), null, false, false);
        this.key = Problems.excerpt(key);
        this.reason = reason;
        this.location = location;
    }

    static TemplateException invalid(Location location, String text) {
        return new TemplateException(Reason.INVALID, location, text);
    }

    static TemplateException tooLarge(Location location) {
        return new TemplateException(Reason.TOO_LARGE, location, "the template expands to too much data");
    }

    /** Returns a step's result; empty if it has none or fails. A failure that ends the conversion is thrown. */
    static <T> Optional<T> attempt(Supplier<@Nullable T> step, Consumer<TemplateException> onFailure) {
        try {
            return Optional.ofNullable(step.get());
        } catch (TemplateException e) {
            if (e.reason == Reason.TOO_LARGE) {
                throw e;
            }
            onFailure.accept(e);
            return Optional.empty();
        }
    }

    static <T> Optional<T> attempt(Supplier<@Nullable T> step) {
        return attempt(step, _ -> {});
    }

    boolean isMissingValue() {
        return reason == Reason.MISSING;
    }

    Location location() {
        return location;
    }

    /** The key under which the user can supply the value; empty if none would help. */
    String key() {
        return key;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
