package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.error.ManagementException;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.xml.RequestReader;
import dev.polyqueue.engine.DefinitionLimitException;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.engine.StoreUnavailableException;
import jakarta.validation.ConstraintViolation;
import java.util.Comparator;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.MethodParameter;
import org.springframework.http.ResponseEntity;
import org.springframework.validation.method.ParameterValidationResult;
import org.springframework.web.bind.MissingServletRequestParameterException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.HandlerMethodValidationException;

/** Turns every failure of a request to an MNS API into an error document (contract section 1.10). */
@RestControllerAdvice(basePackageClasses = MnsCaller.class)
class MnsControllerAdvice {

    private static final Logger log = LoggerFactory.getLogger(MnsControllerAdvice.class);

    @ExceptionHandler
    ResponseEntity<ErrorResponse> refused(MnsException error, AlibabaCall call) {
        return ResponseEntity.status(error.errorCode().status())
                .body(new ErrorResponse(
                        call.codeOf(error), error.getMessage(), call.requestId(), call.hostId(), error.stringToSign()));
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> refused(ManagementException error, AlibabaCall call) {
        return ResponseEntity.status(error.status())
                .body(new ErrorResponse(
                        error.code(), error.message(), call.requestId(), call.hostId(), error.stringToSign()));
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> missingParameter(MissingServletRequestParameterException missing, AlibabaCall call) {
        return refused(MnsErrors.missingParameter(missing.getParameterName()), call);
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> invalidParameter(HandlerMethodValidationException invalid, AlibabaCall call) {
        ParameterValidationResult first = invalid.getParameterValidationResults().stream()
                .min(Comparator.comparingInt(
                        result -> result.getMethodParameter().getParameterIndex()))
                .orElseThrow();
        ConstraintViolation<?> violation =
                first.unwrap(first.getResolvableErrors().getFirst(), ConstraintViolation.class);
        return refused(RequestReader.error(nameInRequest(first.getMethodParameter()), violation), call);
    }

    private static String nameInRequest(MethodParameter parameter) {
        RequestHeader header = parameter.getParameterAnnotation(RequestHeader.class);
        RequestParam query = parameter.getParameterAnnotation(RequestParam.class);
        String declared = header != null ? header.name() : query != null ? query.name() : "";
        return declared.isEmpty() ? parameter.getParameter().getName() : declared;
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> queueMissing(QueueNotFoundException missing, AlibabaCall call) {
        return refused(MnsErrors.noQueue(), call);
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> overLimit(DefinitionLimitException full, AlibabaCall call) {
        return refused(MnsErrors.limitExceeded(String.valueOf(full.getMessage())), call);
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> overloaded(OverloadedException overloaded, AlibabaCall call) {
        return refused(MnsErrors.throttled(), call);
    }

    @ExceptionHandler({StoreUnavailableException.class, QueueChangedException.class, CancellationException.class})
    ResponseEntity<ErrorResponse> unavailable(AlibabaCall call) {
        return refused(MnsErrors.unavailable(), call);
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> unexpected(Throwable failure, AlibabaCall call) {
        log.error("Unexpected error while handling an MNS request", failure);
        return refused(MnsErrors.internal(), call);
    }
}
