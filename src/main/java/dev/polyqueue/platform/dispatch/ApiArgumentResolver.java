package dev.polyqueue.platform.dispatch;

import org.springframework.web.method.support.HandlerMethodArgumentResolver;

/**
 * Resolves arguments of {@link ApiController}s. Beans of this type are asked before Spring's own resolvers, so they can
 * take over {@code @RequestBody}.
 */
public interface ApiArgumentResolver extends HandlerMethodArgumentResolver {}
