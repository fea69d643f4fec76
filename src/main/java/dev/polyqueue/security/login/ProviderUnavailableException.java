package dev.polyqueue.security.login;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.security.core.AuthenticationException;

/** Thrown if an OpenID provider's configuration cannot be fetched, or is invalid. */
final class ProviderUnavailableException extends AuthenticationException {

    ProviderUnavailableException(String id, RuntimeException cause) {
        super(
                "Cannot read the configuration of the OpenID provider " + id + ": "
                        + NestedExceptionUtils.getMostSpecificCause(cause),
                cause);
    }
}
