package dev.polyqueue.api.aws.protocol;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The query protocol's name for a request or result component, where it differs from the JSON protocol's. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface QueryName {

    /** The name of each element or entry: {@code Attribute} for {@code Attribute.1.Name} and {@code <Attribute>}. */
    String value();

    /** The name of the key of an entry, if the member is a map. */
    String key() default Member.KEY_NAME;

    /** The name of the member if the client accepts JSON. By default, that of the JSON protocol. */
    String json() default "";
}
