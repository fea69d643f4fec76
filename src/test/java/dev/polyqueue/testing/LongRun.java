package dev.polyqueue.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Marks tests with faults, load or many processes, which take too long for every change. They run with {@code -DlongRuns}, as GitHub does every night. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(named = "longRuns", matches = "true", disabledReason = "runs only with -DlongRuns")
public @interface LongRun {}
