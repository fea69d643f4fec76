package dev.polyqueue.api.mns.xml;

import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.Validator;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.groups.Default;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.validator.constraints.Range;
import org.springframework.util.StringUtils;

/**
 * Binds XML documents to request records and validates them. The API, the console and queue files all use it, and so
 * follow the same rules. If there are several errors, it reports the first in the order of contract section 1.12.
 */
public final class RequestReader {

    private static final Comparator<ConstraintViolation<?>> MISSING_FIRST =
            Comparator.comparing((ConstraintViolation<?> violation) -> !isMissing(violation));
    private static final Comparator<ConstraintViolation<?>> BY_ELEMENT = Comparator.comparing(
                    (ConstraintViolation<?> violation) ->
                            violation.getPropertyPath().toString())
            .thenComparing(
                    violation -> violation.getConstraintDescriptor().getGroups().contains(Default.class))
            .thenComparing(ConstraintViolation::getMessage);

    private final Validator validator;
    private final Class<?>[] groups;

    /** @param strictRetention whether the constraints of {@link StrictRetention} apply too */
    public RequestReader(Validator validator, boolean strictRetention) {
        this.validator = validator;
        this.groups = strictRetention
                ? new Class<?>[] {Default.class, StrictRetention.class}
                : new Class<?>[] {Default.class};
    }

    /** @throws MnsException if the root element does not match the record, or a constraint is violated */
    public <T> T read(XmlElement document, Class<T> type) {
        String root = XmlBinder.root(type).value();
        if (!document.name().equals(root)) {
            throw MnsErrors.malformedXml();
        }
        List<MnsException> errors = new ArrayList<>();
        T request = XmlBinder.bind(document, type, errors::add);
        return validate(request, errors);
    }

    /**
     * Reads a request that does not come from a client.
     *
     * @param elements the texts of the root's children by name
     * @throws MnsException if they violate a constraint of the record
     */
    public <T> T read(Map<String, String> elements, Class<T> type) {
        List<XmlElement> children = elements.entrySet().stream()
                .map(element -> XmlElement.of(element.getKey(), element.getValue()))
                .toList();
        return read(new XmlElement(XmlBinder.root(type).value(), "", children), type);
    }

    /**
     * Binds an element that the server built from request parameters, and which therefore cannot be malformed XML.
     *
     * @throws MnsException if a value does not fit its record component, or violates a constraint
     */
    public <T> T bind(XmlElement parameters, Class<T> type) {
        return validate(XmlBinder.bind(parameters, type, error -> {
            throw error;
        }));
    }

    /** @throws MnsException if the request violates a constraint */
    public <T> T validate(T request) {
        return validate(request, List.of());
    }

    private <T> T validate(T request, List<MnsException> errors) {
        Set<ConstraintViolation<T>> violations = validator.validate(request, groups);
        if (violations.isEmpty() && errors.isEmpty()) {
            return request;
        }
        throw violations.stream()
                .filter(violation -> isMissing(violation) || errors.isEmpty())
                .min(MISSING_FIRST.thenComparing(BY_ELEMENT))
                .map(violation -> error(element(violation), violation))
                .orElseGet(() -> errors.getFirst());
    }

    private static boolean isMissing(ConstraintViolation<?> violation) {
        return violation.getConstraintDescriptor().getAnnotation() instanceof NotNull;
    }

    private static String element(ConstraintViolation<?> violation) {
        String path = violation.getPropertyPath().toString();
        return StringUtils.capitalize(StringUtils.unqualify(path));
    }

    /**
     * The error for a violated constraint. Its message is that of the constraint, except for presence and ranges.
     *
     * @param name the element, parameter or header that has the constraint
     */
    public static MnsException error(String name, ConstraintViolation<?> violation) {
        Annotation constraint = violation.getConstraintDescriptor().getAnnotation();
        if (isMissing(violation)) {
            return MnsErrors.invalidElement(name);
        }
        if (constraint instanceof Range range) {
            return MnsErrors.outOfRange(name, range.min(), range.max());
        }
        return MnsErrors.invalidArgument(violation.getMessage());
    }
}
