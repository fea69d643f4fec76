package dev.polyqueue.api.aws.sqs.web;

import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsErrorShape;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.protocol.ErrorResponse;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.SqsErrorShape;
import dev.polyqueue.api.aws.sqs.message.SqsSendService;
import dev.polyqueue.api.aws.web.BodyTooLongException;
import dev.polyqueue.engine.DefinitionLimitException;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.QueueChangedException;
import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.engine.StoreUnavailableException;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import org.springframework.web.server.MethodNotAllowedException;

/** Turns every failure of a request into an SQS error. SDKs retry throttled and unavailable calls by themselves. */
@RestControllerAdvice(basePackageClasses = SqsError.class)
class SqsExceptionHandler {

    private static final Logger log = LoggerFactory.getLogger(SqsExceptionHandler.class);

    /** The only text that differs between the protocols (contract section 1.7). */
    private static final String NO_QUEUE_IN_QUERY = "The specified queue does not exist for this wsdl version.";

    @ExceptionHandler
    ResponseEntity<ErrorResponse> refused(AwsException error, SqsCall call) {
        boolean noQueueInQuery = error.shape() == SqsErrorShape.QUEUE_DOES_NOT_EXIST && !call.isJsonProtocol();
        return ResponseEntity.status(error.shape().status())
                .body(new ErrorResponse(error.shape(), noQueueInQuery ? NO_QUEUE_IN_QUERY : error.getMessage()));
    }

    @ExceptionHandler(MissingActionException.class)
    ResponseEntity<UnknownOperationResponse> missingAction() {
        return ResponseEntity.status(HttpStatus.NOT_FOUND).body(new UnknownOperationResponse());
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> wrongMethod(MethodNotAllowedException refused) {
        return ResponseEntity.status(refused.getStatusCode())
                .headers(refused.getHeaders())
                .body(new ErrorResponse(AwsErrorShape.UNKNOWN_OPERATION, Objects.toString(refused.getReason())));
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> wrongType(MethodArgumentTypeMismatchException mismatch, SqsCall call) {
        return refused(AwsError.NOT_CONVERTIBLE.exception("STRING_VALUE", "a value of " + mismatch.getName()), call);
    }

    @ExceptionHandler(QueueNotFoundException.class)
    ResponseEntity<ErrorResponse> queueDeleted(SqsCall call) {
        return refused(SqsError.QUEUE_DOES_NOT_EXIST.exception(), call);
    }

    @ExceptionHandler(BodyTooLongException.class)
    ResponseEntity<ErrorResponse> tooLong(SqsCall call) {
        return refused(SqsError.MESSAGE_TOO_LONG.exception(SqsSendService.MAX_BYTES), call);
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> overLimit(DefinitionLimitException full, SqsCall call) {
        return refused(new AwsException(SqsErrorShape.OVER_LIMIT, Objects.toString(full.getMessage())), call);
    }

    @ExceptionHandler(OverloadedException.class)
    ResponseEntity<ErrorResponse> overloaded(SqsCall call) {
        return refused(SqsError.REQUEST_THROTTLED.exception(), call);
    }

    /** The engine cancels a call whose client has disconnected, so nobody will read that response. */
    @ExceptionHandler({StoreUnavailableException.class, QueueChangedException.class, CancellationException.class})
    ResponseEntity<ErrorResponse> unavailable(SqsCall call) {
        return refused(AwsError.SERVICE_UNAVAILABLE.exception(), call);
    }

    @ExceptionHandler
    ResponseEntity<ErrorResponse> unexpected(Throwable bug, SqsCall call) {
        log.error("Unexpected error while handling an SQS request", bug);
        return refused(AwsError.INTERNAL_FAILURE.exception(), call);
    }
}
