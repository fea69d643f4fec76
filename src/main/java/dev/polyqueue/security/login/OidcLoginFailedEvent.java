package dev.polyqueue.security.login;

import org.jspecify.annotations.Nullable;

/**
 * Published when an OpenID login fails, for which Spring Security has no event.
 *
 * @param address the browser's IP address
 * @param reason an OAuth 2 error code, {@code no_role} or {@code no_user_name}; untrusted, because the browser can
 *     set it
 * @param details more fields for the log, which contain nothing that the browser or the provider has sent
 */
public record OidcLoginFailedEvent(
        String address, String reason, @Nullable String details) {}
