package dev.polyqueue.api.mns.message;

import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;

/**
 * A user property.
 *
 * @param name letters, digits, underscores, hyphens, and single dots between them
 * @param value {@code true} or {@code false} if the type is {@code BOOLEAN}, and in Base64 if it is {@code BINARY}
 */
public record PropertyValue(
        @NotNull
        @Size(max = 256, message = "The name of a user property must not have more than {max} characters")
        @Pattern(
                regexp = "^(?!\\.|.*\\.\\.)[A-Za-z0-9_.-]*[A-Za-z0-9_-]$",
                message = "The name of a user property must consist of letters, digits, underscores, hyphens, and"
                        + " single dots between them")
        String name,

        @NotNull @Size(max = 4_096, message = "The value of a user property must not have more than {max} characters")
        String value,

        @NotNull
        @Pattern(
                regexp = "^(" + PropertyValue.TYPES + ")$",
                message = "The type of a user property must be STRING, NUMBER, BOOLEAN or BINARY")
        String type) {

    private static final String TYPES = "STRING|NUMBER|BOOLEAN|BINARY";

    /** All types, the most common first. */
    public static List<String> types() {
        return List.of(TYPES.split("\\|"));
    }

    @AssertTrue(message = "A user property of the type BOOLEAN must be true or false")
    boolean isValueOfItsType() {
        return !"BOOLEAN".equals(type) || "true".equalsIgnoreCase(value) || "false".equalsIgnoreCase(value);
    }
}
