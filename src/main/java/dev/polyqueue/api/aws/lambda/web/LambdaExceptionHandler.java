package dev.polyqueue.api.aws.lambda.web;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.lambda.LambdaError;
import dev.polyqueue.api.aws.lambda.LambdaErrorShape;
import dev.polyqueue.api.aws.protocol.ErrorResponse;
import dev.polyqueue.api.aws.web.BodyTooLongException;
import dev.polyqueue.engine.DefinitionLimitException;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.platform.http.ApiRequest;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;

/** Turns every failure of a request into a Lambda error. SDKs retry throttled and unavailable calls by themselves. */
@RestControllerAdvice(basePackageClasses = LambdaError.class)
class LambdaExceptionHandler {

    private static final Logger log = LoggerFactory.getLogger(LambdaExceptionHandler.class);

    @ExceptionHandler
    ResponseEntity<ErrorResponse> refused(AwsException error) {
        return ResponseEntity.status(error.shape().status())
                .body(new ErrorResponse(RestErrorShape.of(error.shape()), error.getMessage()));
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> notANumber(MethodArgumentTypeMismatchException mismatch) {
        return refused(LambdaError.NOT_A_NUMBER.exception(mismatch.getName()));
    }

    @ExceptionHandler(BodyTooLongException.class)
    ResponseEntity<ErrorResponse> tooLong() {
        return refused(LambdaError.REQUEST_TOO_LARGE.exception(ApiRequest.MAX_BODY_BYTES, ZipFilter.MAX_BYTES));
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> overLimit(DefinitionLimitException full) {
        return refused(new AwsException(LambdaErrorShape.INVALID_PARAMETER_VALUE, Objects.toString(full.getMessage())));
    }

    @ExceptionHandler(OverloadedException.class)
    ResponseEntity<ErrorResponse> overloaded() {
        return refused(LambdaError.THROTTLED.exception("Rate exceeded"));
    }

    /** The engine cancels a call whose client has disconnected, so nobody will read that response. */
    @ExceptionHandler({StoreUnavailableException.class, CancellationException.class})
    ResponseEntity<ErrorResponse> unavailable() {
        return refused(AwsError.SERVICE_UNAVAILABLE.exception());
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> unexpected(Throwable bug) {
        log.error("Unexpected error while handling a Lambda request", bug);
        return refused(LambdaError.INTERNAL_ERROR.exception());
    }
}
