package dev.polyqueue.security.login;

/**
 * Published when an OpenID login fails, for which Spring Security has no event.
 *
 * @param address the browser's IP address
 * @param reason an OAuth 2 error code, {@code no_role} or {@code no_user_name}; untrusted, because the browser can
 *     set it
 */
public record OidcLoginFailedEvent(String address, String reason) {}
