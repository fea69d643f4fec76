package dev.polyqueue.platform.dispatch;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a controller method whose {@link java.util.concurrent.Callable} loads or counts many queues, topics,
 * subscriptions, mappings or work requests. It runs in the listing pool, so that only two such calls use memory and
 * database connections at a time, and none can hold up the reads of a single resource.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface ReadsManyResources {}
