package dev.polyqueue.api.oci.validation;

import dev.polyqueue.api.oci.OciJson;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import org.jspecify.annotations.Nullable;

/** Checks the size of {@link Tags}. */
public final class TagsValidator implements ConstraintValidator<Tags, Object> {

    static final int MAX_BYTES = 5 * 1024;

    @Override
    public boolean isValid(@Nullable Object tags, ConstraintValidatorContext context) {
        return tags == null || OciJson.write(tags).length <= MAX_BYTES;
    }
}
