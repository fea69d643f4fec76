package dev.polyqueue.security;

import dev.polyqueue.platform.http.AccessControl;
import dev.polyqueue.security.keys.KeysSettings;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/** Whether the server trusts everyone. The settings decide that at the start, so no change of a file can open a running server. */
@Component
public class AccessMode implements AccessControl {

    private final boolean secured;

    AccessMode(Environment environment) {
        this.secured = KeysSettings.isSecured(environment);
    }

    /** Whether a keys file, a key or OpenID Connect is configured, so that everything but {@link PublicRoutes} needs a caller. */
    @Override
    public boolean isSecured() {
        return secured;
    }
}
