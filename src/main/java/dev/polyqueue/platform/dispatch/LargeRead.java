package dev.polyqueue.platform.dispatch;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an {@link ApiController} method whose result can be large. As soon as the result is known, it reserves memory
 * for its response. If there is no room, it is discarded and the request is throttled, so the method must not make a
 * change on the caller's behalf.
 *
 * <p>The method returns its result directly or from a {@link java.util.concurrent.Callable}, but not in a future.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface LargeRead {}
