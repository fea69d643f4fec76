package dev.polyqueue.admin;

import dev.polyqueue.engine.EngineException;
import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.QueueNotFoundException;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.http.JsonBody;
import dev.polyqueue.platform.http.Problem;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.HttpMediaTypeNotSupportedException;
import org.springframework.web.bind.MissingServletRequestParameterException;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.exc.InvalidFormatException;

/** Answers requests that the server's own controllers cannot serve with a text that says what is wrong. */
@RestControllerAdvice("dev.polyqueue.admin")
public class InvalidRequestAdvice {

    /** Parameters such as {@code account.a} are unknown like others. By default, Spring fails to create what they name. */
    @InitBinder
    void ignoreNestedParameters(WebDataBinder parameters) {
        parameters.setAutoGrowNestedPaths(false);
        parameters.setIgnoreInvalidFields(true);
    }

    @ExceptionHandler
    ResponseEntity<Problem> handle(InvalidRequestException invalid) {
        return answer(invalid.status(), invalid.code(), String.valueOf(invalid.getMessage()));
    }

    @ExceptionHandler
    ResponseEntity<Problem> handle(EngineException failure) {
        if (failure instanceof OverloadedException) {
            return answer(429, "TooManyRequests", "The server is busy. Try again");
        }
        return failure instanceof QueueNotFoundException
                ? answer(404, "NotFound", "The queue was deleted meanwhile")
                : answer(503, "Unavailable", "The database does not respond at the moment. Try again");
    }

    @ExceptionHandler
    ResponseEntity<Problem> handle(CompletionException failure) {
        if (EngineException.causeOf(failure) instanceof EngineException cause) {
            return handle(cause);
        }
        throw failure;
    }

    @ExceptionHandler
    ResponseEntity<Problem> handle(HttpMessageNotReadableException unreadable) {
        return answer(
                unreadable.getMostSpecificCause() instanceof JacksonException invalid
                        ? explanation(invalid)
                        : "The body must be a JSON object");
    }

    /** Says which value is wrong, without the names of Java types that Jackson has in its messages. */
    public static String explanation(JacksonException invalid) {
        String field = invalid.getPath().stream()
                .map(reference -> String.valueOf(reference.getPropertyName()))
                .collect(Collectors.joining("."));
        if (invalid instanceof StreamReadException || invalid instanceof StreamConstraintsException) {
            return "The body is not valid JSON: " + JsonBody.syntaxError(invalid);
        }
        if (field.isEmpty()) {
            return "The body must be a JSON object";
        }
        return invalid instanceof InvalidFormatException value
                ? "The value of " + field + " is not valid: " + value.getValue()
                : "The value of " + field + " has the wrong type";
    }

    @ExceptionHandler
    ResponseEntity<Problem> handle(HttpMediaTypeNotSupportedException other) {
        return answer("The body must be JSON, with the header Content-Type: application/json");
    }

    @ExceptionHandler
    ResponseEntity<Problem> handle(MissingServletRequestParameterException missing) {
        return answer("The parameter " + missing.getParameterName() + " is missing");
    }

    @ExceptionHandler
    ResponseEntity<Problem> handle(MethodArgumentTypeMismatchException mismatch) {
        return answer("The parameter " + mismatch.getName() + " is not valid: " + mismatch.getValue());
    }

    private static ResponseEntity<Problem> answer(String message) {
        return answer(400, "InvalidRequest", message);
    }

    private static ResponseEntity<Problem> answer(int status, String code, String message) {
        return ResponseEntity.status(status)
                .contentType(MediaType.APPLICATION_JSON) // also if the request accepts only events
                .body(new Problem(code, message, status));
    }
}
