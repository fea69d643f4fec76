package dev.polyqueue.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the sections of an API's wire contract that a test covers, and the evidence for the statement that it tests. On a
 * class, applies to all tests without an annotation of their own.
 */
@Documented
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface Contract {

    /** Section numbers, such as {@code 4.3}. */
    String[] value();

    Evidence evidence() default Evidence.DOCUMENTED;

    /** The evidence for a statement, strongest first. The letters are the marks in the contract. */
    enum Evidence {
        /** {@code v}: seen in a recording of the real service. */
        RECORDED,
        /** {@code m}: asserted by a test that passes on the real service. */
        ASSERTED,
        /** {@code d}: stated in the official documentation or model. */
        DOCUMENTED,
        /** {@code r}: quoted in a public report. */
        REPORTED,
        /** {@code s}: observed on the wire of a real SDK. */
        OBSERVED,
        /** Question mark: inferred, and the first to give way if other evidence contradicts it. */
        ASSUMED
    }
}
