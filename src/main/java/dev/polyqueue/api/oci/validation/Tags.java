package dev.polyqueue.api.oci.validation;

import jakarta.validation.Constraint;
import jakarta.validation.Payload;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Free-form or defined tags. Their size is bounded, because every server caches them and a list loads those of every
 * queue. OCI itself allows 5 KB for both kinds together (contract section 6.1).
 */
@Constraint(validatedBy = TagsValidator.class)
@Documented
@Target({ElementType.FIELD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Tags {

    String message() default "must not be larger than " + TagsValidator.MAX_BYTES + " bytes in JSON";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};
}
