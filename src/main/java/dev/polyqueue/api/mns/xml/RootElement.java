package dev.polyqueue.api.mns.xml;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Narrows a request mapping to bodies with a certain root element, as {@code params} does for the query. Such a mapping
 * takes precedence over one that lacks only this condition.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface RootElement {

    /** The name of the element, without a prefix. */
    String value();
}
