package dev.polyqueue.api.mns.management.web;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;

/**
 * Marks a controller of the management API. Each of its methods is mapped to the name of an action, whatever the real
 * path of the request. Its {@code @Valid} arguments are records that are all read from the same parameters.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@RequestMapping(
        path = Actions.PATH,
        method = {RequestMethod.GET, RequestMethod.POST})
public @interface Actions {

    /** The prefix of the internal routes. No request to the 2015 API is routed below it. */
    String PATH = "/actions";
}
