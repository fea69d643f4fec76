package dev.polyqueue.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a {@link Slow} test that only {@code .ci/run all} runs, and the gate doesn't. It is for costly tests that don't
 * guard stored data, loss or access.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Slow
@Tag("extended")
public @interface Extended {}
