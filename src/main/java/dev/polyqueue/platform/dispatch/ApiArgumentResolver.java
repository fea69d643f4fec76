package dev.polyqueue.platform.dispatch;

import org.jspecify.annotations.Nullable;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;

/**
 * Resolves arguments of {@link ApiController}s. Beans of this type are asked before Spring's own resolvers, so they can
 * take over {@code @RequestBody}.
 */
public interface ApiArgumentResolver extends HandlerMethodArgumentResolver {

    /**
     * Replaces the arguments that this resolver has taken from a cache, which may be outdated after a delay or a
     * refusal. Called before each attempt of a call, when the servlet request may be gone.
     */
    default void renewCopies(ApiCall call, @Nullable Object[] arguments) {}
}
