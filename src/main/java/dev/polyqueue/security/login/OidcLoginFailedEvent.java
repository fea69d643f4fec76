package dev.polyqueue.security.login;

/**
 * Published if a login with an OpenID provider has failed, for which Spring Security has no event.
 *
 * @param address the IP address of the browser
 * @param reason an error code of OAuth 2, or {@code no_role}. The browser may have chosen it
 */
public record OidcLoginFailedEvent(String address, String reason) {}
