package dev.polyqueue.api.mns.web;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Narrows a request mapping to JSON bodies in which a certain member has a value, as {@code params} does for the query.
 * Such a mapping takes precedence over one that lacks only this condition.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface BodyMember {

    /** The member's name. */
    String value();
}
