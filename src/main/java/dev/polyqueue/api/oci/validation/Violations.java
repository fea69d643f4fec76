package dev.polyqueue.api.oci.validation;

import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.lang.annotation.Annotation;
import java.util.Collection;
import java.util.Comparator;
import org.hibernate.validator.constraints.CodePointLength;
import org.hibernate.validator.constraints.Range;
import org.hibernate.validator.engine.HibernateConstraintViolation;

/** Turns violations of constraints into the errors of OCI Queue. */
public final class Violations {

    /** The order of violations: missing values first, and then an arbitrary but stable order. */
    private static final Comparator<ConstraintViolation<?>> ORDER = Comparator.comparing(
                    (ConstraintViolation<?> violation) -> !(constraint(violation) instanceof NotNull))
            .thenComparing(violation -> violation.getPropertyPath().toString())
            .thenComparing(ConstraintViolation::getMessage);

    private Violations() {}

    /** @throws OciException for the first of the violations, if there are any */
    public static void throwIfAny(Collection<? extends ConstraintViolation<?>> violations) {
        if (!violations.isEmpty()) {
            throw error(violations.stream().min(ORDER).orElseThrow());
        }
    }

    /** The error for a violation in a body. */
    public static OciException error(ConstraintViolation<?> violation) {
        String name = "The request";
        for (Path.Node node : violation.getPropertyPath()) {
            name = node.getKind() == ElementKind.CONTAINER_ELEMENT
                    ? (node.getKey() == null ? "An entry of " : "A key of ") + name
                    : node.getName();
        }
        return error(violation, name);
    }

    /** @param name the name of the value as clients know it */
    public static OciException error(ConstraintViolation<?> violation, String name) {
        Object value = violation.getInvalidValue();
        return switch (constraint(violation)) {
            case NotNull _ -> OciErrors.missing(name);
            case Range range -> OciErrors.outOfRange(name, range.min(), range.max(), ((Number) value).longValue());
            case Size size
            when value instanceof Collection<?> entries ->
                OciErrors.outOfRange("The number of " + name, size.min(), size.max(), entries.size());
            case CodePointLength length
            when value instanceof String text ->
                OciErrors.invalid(name + " must have " + length.min() + " to " + length.max() + " characters, not "
                        + text.codePointCount(0, text.length()));
            case FilterExpression _
            when violation instanceof HibernateConstraintViolation<?> details ->
                OciErrors.invalid(details.getDynamicPayload(String.class));
            default -> OciErrors.invalid(name + " " + violation.getMessage());
        };
    }

    private static Annotation constraint(ConstraintViolation<?> violation) {
        return violation.getConstraintDescriptor().getAnnotation();
    }
}
