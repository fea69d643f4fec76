package dev.polyqueue.api.aws;

import jakarta.validation.Path;
import jakarta.validation.TraversableResolver;
import jakarta.validation.Validator;
import jakarta.validation.ValidatorFactory;
import java.lang.annotation.ElementType;

/** Creates the validators for request records. */
public final class RequestValidators {

    private RequestValidators() {}

    public static Validator of(ValidatorFactory factory) {
        return factory.usingContext().traversableResolver(new NoEntities()).getValidator();
    }

    /**
     * Skips the validator's default check, which asks JPA whether each property is loaded. Requests are not entities.
     */
    private static final class NoEntities implements TraversableResolver {

        @Override
        public boolean isReachable(Object bean, Path.Node property, Class<?> root, Path path, ElementType type) {
            return true;
        }

        @Override
        public boolean isCascadable(Object bean, Path.Node property, Class<?> root, Path path, ElementType type) {
            return true;
        }
    }
}
