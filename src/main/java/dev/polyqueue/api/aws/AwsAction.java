package dev.polyqueue.api.aws;

import dev.polyqueue.platform.dispatch.ApiController;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Maps an action of an AWS service to a method of an {@link ApiController}, in every protocol of the service. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface AwsAction {

    /** The name in the API reference, as in the header {@code X-Amz-Target} and the parameter {@code Action}. */
    String value();

    /** Whether the query protocol also offers the action at the URL of a resource, such as a queue. */
    boolean onResourcePaths() default true;
}
