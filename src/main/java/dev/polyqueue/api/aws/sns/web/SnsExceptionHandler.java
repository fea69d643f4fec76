package dev.polyqueue.api.aws.sns.web;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsErrorShape;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.error.ErrorShape;
import dev.polyqueue.api.aws.filter.FilterDeadline;
import dev.polyqueue.api.aws.protocol.ErrorResponse;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.SnsErrorShape;
import dev.polyqueue.api.aws.web.BodyTooLongException;
import dev.polyqueue.engine.DefinitionLimitException;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.platform.dispatch.ApiCall;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Turns every failure of a request into an SNS error. SDKs retry throttled and unavailable calls by themselves. */
@RestControllerAdvice(basePackageClasses = SnsError.class)
class SnsExceptionHandler {

    private static final Logger log = LoggerFactory.getLogger(SnsExceptionHandler.class);

    @ExceptionHandler
    ResponseEntity<ErrorResponse> refused(AwsException error) {
        ErrorShape shape =
                error.shape() == AwsErrorShape.ACCESS_DENIED ? SnsErrorShape.AUTHORIZATION_ERROR : error.shape();
        return ResponseEntity.status(shape.status()).body(new ErrorResponse(shape, error.getMessage()));
    }

    @ExceptionHandler(BodyTooLongException.class)
    ResponseEntity<ErrorResponse> tooLong() {
        return refused(SnsError.MESSAGE_TOO_LONG.exception());
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> overLimit(DefinitionLimitException full, ApiCall call) {
        ErrorShape shape = Objects.toString(call.action()).contains("Subscri")
                ? SnsErrorShape.SUBSCRIPTION_LIMIT_EXCEEDED
                : SnsErrorShape.TOPIC_LIMIT_EXCEEDED;
        return refused(new AwsException(shape, Objects.toString(full.getMessage())));
    }

    @ExceptionHandler(OverloadedException.class)
    ResponseEntity<ErrorResponse> overloaded() {
        return refused(SnsError.THROTTLED.exception());
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> filtersTooSlow(FilterDeadline.ExceededException exceeded) {
        return refused(SnsError.RATE_EXCEEDED.exception("The filter policies of the topic " + exceeded.getMessage()));
    }

    /** The engine cancels a call whose client has disconnected, so nobody will read that response. */
    @ExceptionHandler({StoreUnavailableException.class, QueueChangedException.class, CancellationException.class})
    ResponseEntity<ErrorResponse> unavailable() {
        return refused(AwsError.SERVICE_UNAVAILABLE.exception());
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> unexpected(Throwable bug) {
        log.error("Unexpected error while handling an SNS request", bug);
        return refused(SnsError.INTERNAL_ERROR.exception());
    }
}
