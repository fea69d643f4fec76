package dev.polyqueue.api.oci.web;

import dev.polyqueue.api.oci.OciErrors;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.validation.Violations;
import dev.polyqueue.engine.ChannelBusyException;
import dev.polyqueue.engine.DefinitionLimitException;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.engine.StoreUnavailableException;
import jakarta.validation.ConstraintViolation;
import java.util.Arrays;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.ResponseEntity;
import org.springframework.validation.method.ParameterValidationResult;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.HandlerMethodValidationException;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;

/** Turns every failure of a request into an OCI Queue error (contract section 5.2). */
@RestControllerAdvice(basePackageClasses = OciErrors.class)
class OciExceptionHandler {

    private static final Logger log = LoggerFactory.getLogger(OciExceptionHandler.class);

    @ExceptionHandler
    ResponseEntity<OciError> refused(OciException error) {
        return ResponseEntity.status(error.status())
                .body(new OciError(error.code(), String.valueOf(error.getMessage())));
    }

    /** A query parameter or a header violates a constraint. */
    @ExceptionHandler
    ResponseEntity<OciError> invalidParameter(HandlerMethodValidationException invalid) {
        ParameterValidationResult first =
                invalid.getParameterValidationResults().getFirst();
        ConstraintViolation<?> violation =
                first.unwrap(first.getResolvableErrors().getFirst(), ConstraintViolation.class);
        RequestHeader header = first.getMethodParameter().getParameterAnnotation(RequestHeader.class);
        return refused(header == null ? Violations.error(violation) : Violations.error(violation, header.name()));
    }

    /** A query parameter is not a number, or not a constant of its enum. */
    @ExceptionHandler
    ResponseEntity<OciError> wrongType(MethodArgumentTypeMismatchException mismatch) {
        Object[] constants = mismatch.getParameter().getParameterType().getEnumConstants();
        String expected = constants == null ? "an integer" : "one of " + Arrays.toString(constants);
        return refused(OciErrors.invalid(mismatch.getName() + " must be " + expected));
    }

    @ExceptionHandler(QueueNotFoundException.class)
    ResponseEntity<OciError> queueMissing() {
        return refused(OciErrors.notFound("the queue"));
    }

    @ExceptionHandler(ChannelBusyException.class)
    ResponseEntity<OciError> channelBusy() {
        return refused(OciErrors.channelBusy());
    }

    @ExceptionHandler
    ResponseEntity<OciError> overLimit(DefinitionLimitException full) {
        return refused(OciErrors.limitExceeded(String.valueOf(full.getMessage())));
    }

    @ExceptionHandler(OverloadedException.class)
    ResponseEntity<OciError> overloaded() {
        return refused(OciErrors.tooManyRequests("Too many requests; try again later"));
    }

    @ExceptionHandler({StoreUnavailableException.class, QueueChangedException.class, CancellationException.class})
    ResponseEntity<OciError> unavailable() {
        return refused(OciErrors.unavailable());
    }

    @ExceptionHandler
    ResponseEntity<OciError> unexpected(Throwable failure) {
        log.error("Unexpected error while handling an OCI Queue request", failure);
        return refused(OciErrors.internal());
    }
}
