package dev.polyqueue.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test that {@code mvn verify} runs only with {@code -P ci}. A test needs it if it starts a server,
 * a process or a browser of its own, if it needs Linux, or if it can be skipped. {@code TestTiersTest} enforces that.
 * Long tests that are not on a feature's main path have it too. See also {@link Extended}.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag("slow")
@Order(2) // before the quick classes, so that no slow one runs alone in the end
public @interface Slow {}
