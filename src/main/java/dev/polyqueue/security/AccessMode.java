package dev.polyqueue.security;

import dev.polyqueue.platform.http.AccessControl;
import dev.polyqueue.security.keys.KeysSettings;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * Tells whether the server is secured or trusts everyone. This is fixed at startup, so editing a file can never open a
 * running server.
 */
@Component
class AccessMode implements AccessControl {

    private final boolean secured;

    AccessMode(Environment environment) {
        this.secured = KeysSettings.isSecured(environment);
    }

    /**
     * Whether a keys file, a key or OpenID Connect is configured. If so, everything except {@link PublicRouteMatcher}
     * requires authentication.
     */
    @Override
    public boolean isSecured() {
        return secured;
    }
}
