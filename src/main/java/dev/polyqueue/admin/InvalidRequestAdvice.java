package dev.polyqueue.admin;

import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.engine.DefinitionLimitException;
import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.http.Problem;
import jakarta.servlet.http.HttpServletRequest;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.HttpMediaTypeNotSupportedException;
import org.springframework.web.bind.MethodArgumentNotValidException;
import org.springframework.web.bind.MissingServletRequestParameterException;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.HandlerMethodValidationException;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import tools.jackson.core.JacksonException;

/**
 * Turns the exceptions of the server's own controllers into {@link Problem}s. Spring's default texts are not used,
 * because they name Java types and do not say which value is wrong.
 */
@RestControllerAdvice(basePackageClasses = InvalidRequestAdvice.class)
class InvalidRequestAdvice {

    /** Treats {@code account.a} like any unknown parameter. By default, Spring fails to create the nested object. */
    @InitBinder
    void ignoreNestedParameters(WebDataBinder parameters) {
        parameters.setAutoGrowNestedPaths(false);
        parameters.setIgnoreInvalidFields(true);
    }

    @ExceptionHandler
    ResponseEntity<Problem> handle(InvalidRequestException invalid, HttpServletRequest request) {
        return invalid.toProblem().toResponse(request.getServletPath());
    }

    /** Handles a change that the console has requested and a cloud's API has refused. */
    @ExceptionHandler({AwsException.class, OciException.class, MnsException.class})
    ResponseEntity<Problem> handleRefusal(RuntimeException refusal, HttpServletRequest request) {
        return badRequest(String.valueOf(refusal.getMessage()), request);
    }

    @ExceptionHandler
    ResponseEntity<Problem> handle(EngineException failure, HttpServletRequest request) {
        return problem(failure).toResponse(request.getServletPath());
    }

    private static Problem problem(EngineException failure) {
        return switch (failure) {
            case OverloadedException _ -> Problem.of(429, "TooManyRequests", "The server is busy. Try again");
            case DefinitionLimitException _ -> Problem.of(400, "LimitExceeded", String.valueOf(failure.getMessage()));
            case QueueNotFoundException _ -> Problem.of(404, "NotFound", "The queue was just deleted");
            default -> Problem.of(503, "Unavailable", Outage.explain(failure));
        };
    }

    @ExceptionHandler
    ResponseEntity<Problem> handle(CompletionException failure, HttpServletRequest request) {
        if (EngineException.causeOf(failure) instanceof EngineException cause) {
            return handle(cause, request);
        }
        throw failure;
    }

    @ExceptionHandler
    ResponseEntity<Problem> handle(HttpMessageNotReadableException unreadable, HttpServletRequest request) {
        return badRequest(
                unreadable.getCause() instanceof JacksonException invalid
                        ? InputErrors.ofJson("body", invalid)
                        : "The body must be a JSON object",
                request);
    }

    @ExceptionHandler(HttpMediaTypeNotSupportedException.class)
    ResponseEntity<Problem> handleOtherMediaType(HttpServletRequest request) {
        return badRequest("The body must be JSON, with the header Content-Type: application/json", request);
    }

    @ExceptionHandler
    ResponseEntity<Problem> handle(MissingServletRequestParameterException missing, HttpServletRequest request) {
        return badRequest("The parameter " + missing.getParameterName() + " is missing", request);
    }

    @ExceptionHandler
    ResponseEntity<Problem> handle(MethodArgumentTypeMismatchException mismatch, HttpServletRequest request) {
        return badRequest(
                InputErrors.ofConversion(mismatch.getName(), mismatch.getValue(), mismatch.getRequiredType()), request);
    }

    /** Handles the invalid fields of a body or a parameter object. */
    @ExceptionHandler
    ResponseEntity<Problem> handle(MethodArgumentNotValidException invalid, HttpServletRequest request) {
        return badRequest(invalid.getFieldErrors().stream().map(InputErrors::ofField), request);
    }

    /** Handles the violated constraints of a controller method that has some on its parameters. */
    @ExceptionHandler
    ResponseEntity<Problem> handle(HandlerMethodValidationException invalid, HttpServletRequest request) {
        return badRequest(invalid.getParameterValidationResults().stream().flatMap(InputErrors::ofParameter), request);
    }

    private ResponseEntity<Problem> badRequest(Stream<String> errors, HttpServletRequest request) {
        return badRequest(errors.sorted().collect(Collectors.joining(". ")), request);
    }

    private ResponseEntity<Problem> badRequest(String detail, HttpServletRequest request) {
        return handle(new InvalidRequestException(detail), request);
    }
}
