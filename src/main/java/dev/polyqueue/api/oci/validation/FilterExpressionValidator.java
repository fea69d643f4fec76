package dev.polyqueue.api.oci.validation;

import dev.polyqueue.api.oci.filter.FilterLanguage;
import dev.polyqueue.api.oci.filter.InvalidFilterException;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import org.hibernate.validator.constraintvalidation.HibernateConstraintValidatorContext;
import org.jspecify.annotations.Nullable;

/**
 * Validates a filter. The error text is passed as the dynamic payload, because a message would be interpolated as a
 * template.
 */
public final class FilterExpressionValidator implements ConstraintValidator<FilterExpression, String> {

    private final FilterLanguage language = new FilterLanguage();

    @Override
    public boolean isValid(@Nullable String text, ConstraintValidatorContext context) {
        try {
            if (text != null) {
                language.compile(text);
            }
            return true;
        } catch (InvalidFilterException invalid) {
            context.unwrap(HibernateConstraintValidatorContext.class).withDynamicPayload(invalid.getMessage());
            return false;
        }
    }
}
