package dev.polyqueue.api.mns;

import dev.polyqueue.api.mns.error.MnsErrors;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;

/** The outcome of an operation that creates a resource, or succeeds if it exists with the same attributes. */
public enum Creation {
    CREATED(HttpStatus.CREATED),
    EXISTED(HttpStatus.NO_CONTENT);

    private static final int MAX_ATTEMPTS = 5;

    private final HttpStatus status;

    Creation(HttpStatus status) {
        this.status = status;
    }

    /**
     * Retries an attempt that returns empty, which happens when other clients concurrently create and delete the
     * resource.
     *
     * @throws MnsException if that keeps happening
     */
    public static Creation of(Supplier<Optional<Creation>> attempt) {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            Optional<Creation> outcome = attempt.get();
            if (outcome.isPresent()) {
                return outcome.get();
            }
        }
        throw MnsErrors.unavailable();
    }

    /**
     * The response, with a {@code Location} header. Some clients need it even if the resource existed (contract section
     * 2.2).
     */
    public ResponseEntity<Void> at(String url) {
        return ResponseEntity.status(status).header(HttpHeaders.LOCATION, url).build();
    }
}
