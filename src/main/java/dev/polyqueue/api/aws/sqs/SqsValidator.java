package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.api.aws.RequestValidators;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.protocol.Member;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.Validator;
import jakarta.validation.ValidatorFactory;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/**
 * Validates a request, and reports a constraint violation as the corresponding SQS error.
 *
 * <p>A constraint's {@code message} is the name of an {@link SqsError}. A constraint without a message marks a required
 * parameter, and gives {@link SqsError#MISSING_PARAMETER}. SQS reports only one error; this class picks that of the
 * record's first invalid component.
 */
@Component
public class SqsValidator {

    /**
     * A violated constraint.
     *
     * @param parameter its name in the JSON protocol
     */
    public record Violation(String parameter, AwsException error) {}

    private static final Comparator<ConstraintViolation<?>> PRECEDENCE =
            Comparator.<ConstraintViolation<?>>comparingInt(
                            violation -> memberOf(violation).position())
                    .thenComparing(SqsValidator::errorOf);

    private final Validator validator;

    public SqsValidator(ValidatorFactory factory) {
        this.validator = RequestValidators.of(factory);
    }

    /** @throws AwsException if the request violates a constraint */
    public void check(Object request) {
        firstViolation(request, "").ifPresent(violation -> {
            throw violation.error();
        });
    }

    /** @param prefix precedes the name of a missing parameter, such as {@code DeleteMessageBatchRequestEntry.2.} */
    public Optional<Violation> firstViolation(Object record, String prefix) {
        Set<ConstraintViolation<Object>> violations = validator.validate(record);
        return violations.isEmpty()
                ? Optional.empty()
                : Optional.of(translate(Collections.min(violations, PRECEDENCE), prefix));
    }

    private static Violation translate(ConstraintViolation<?> violation, String prefix) {
        SqsError error = errorOf(violation);
        Member member = memberOf(violation);
        Object value = violation.getInvalidValue();
        String max = String.valueOf(
                violation.getConstraintDescriptor().getAttributes().get("max"));
        AwsException exception = switch (error) {
            case MISSING_PARAMETER -> error.exception(prefix + member.name());
            case EMPTY_BATCH -> error.exception(member.queryName());
            case TOO_MANY_ENTRIES, TOO_MANY_ATTRIBUTES, OVER_LIMIT -> error.exception(size(value), member.name(), max);
            case OUT_OF_RANGE, ENTRY_IDENTIFIER -> error.exception(member.name(), max);
            default -> error.exception(String.valueOf(value), member.name());
        };
        return new Violation(member.name(), exception);
    }

    private static SqsError errorOf(ConstraintViolation<?> violation) {
        String message = violation.getMessageTemplate();
        return message.startsWith("{") ? SqsError.MISSING_PARAMETER : SqsError.valueOf(message);
    }

    private static Member memberOf(ConstraintViolation<?> violation) {
        return Member.of(
                violation.getRootBeanClass(), violation.getPropertyPath().toString());
    }

    private static int size(Object value) {
        return value instanceof Map<?, ?> map ? map.size() : ((Collection<?>) value).size();
    }
}
