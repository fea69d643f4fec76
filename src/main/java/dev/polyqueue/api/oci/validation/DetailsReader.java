package dev.polyqueue.api.oci.validation;

import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.OciJson;
import jakarta.validation.Validator;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Binds and validates the fields from the console and from queue files by the same rules as request bodies. */
public final class DetailsReader {

    private final Validator validator;

    public DetailsReader(Validator validator) {
        this.validator = validator;
    }

    /** The names of the fields of a body, in their order. */
    public static List<String> fieldNames(Class<? extends Record> type) {
        return Stream.of(type.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
    }

    /** @throws OciException with the error that a client would get for a body with these fields */
    public <T> T read(Map<String, ?> fields, Class<T> type) {
        T details = OciJson.convert(fields, type);
        Violations.throwIfAny(validator.validate(details));
        return details;
    }

    /** Like {@link #read}, but allows required fields to be absent, so that each field can be checked alone. */
    public <T> T readPart(Map<String, ?> fields, Class<T> type) {
        T details = OciJson.convert(fields, type);
        Violations.throwIfAny(validator.validate(details).stream()
                .filter(violation -> fields.containsKey(
                        violation.getPropertyPath().iterator().next().getName()))
                .toList());
        return details;
    }
}
