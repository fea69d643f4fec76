package dev.polyqueue.platform.dispatch;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a controller method whose {@link java.util.concurrent.Callable} takes longer the more queues an account has. It
 * runs in the listing pool, so that it cannot hold up the reads of single queues.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface ReadsManyQueues {}
