package dev.polyqueue.platform.dispatch;

import dev.polyqueue.engine.queue.Api;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.web.bind.annotation.RestController;

/**
 * A {@link RestController} of a queue API. Its methods are mapped by the API's {@link ApiHandlerMapping}, and get only
 * requests that the API's {@link ApiDetector} has claimed.
 *
 * <p>They return a record, a {@code ResponseEntity}, or nothing, which {@link ApiCall#render} writes in the API's
 * format. A write of messages or a wait returns a {@code CompletableFuture} of one of these. A read of messages returns
 * a {@code Callable}, which runs in the read pool. Failures go to the {@code @RestControllerAdvice} for the
 * controller's package.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@RestController
public @interface ApiController {

    /** The API. */
    Api value();
}
