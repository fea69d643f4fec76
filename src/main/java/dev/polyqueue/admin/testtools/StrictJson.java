package dev.polyqueue.admin.testtools;

import dev.polyqueue.admin.InvalidRequestAdvice;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads JSON request bodies. Unlike Spring's default, it rejects unknown fields, so that a typo is not silently
 * ignored.
 */
public final class StrictJson {

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private StrictJson() {}

    /** @throws InvalidRequestException if a field is unknown or has the wrong type */
    public static <T> T read(Map<String, Object> fields, Class<T> type) {
        try {
            return JSON.convertValue(fields, type);
        } catch (UnrecognizedPropertyException unknown) {
            throw new InvalidRequestException("There is no field " + unknown.getPropertyName() + ". The fields are "
                    + unknown.getKnownPropertyIds());
        } catch (JacksonException invalid) {
            throw new InvalidRequestException(InvalidRequestAdvice.explanation(invalid));
        }
    }
}
