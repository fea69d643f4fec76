package dev.polyqueue.security;

import dev.polyqueue.platform.dispatch.ApiCall;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.KeyRing;
import org.jspecify.annotations.Nullable;

/**
 * Adapts an API's authentication to Spring Security. Each API has one such bean. All methods refuse a call by throwing
 * the API's own error.
 *
 * @param <C> the API's call type
 */
public interface ApiAuthenticator<C extends ApiCall> {

    Class<C> callType();

    /** The API's current keys, and whether one is required. */
    KeyRing<?> keys();

    /** Verifies the call's signature and returns its key. Called only if keys are required. */
    Key<?> authenticate(C call);

    /** The ID of the key that the call names, whatever its signature. If it names none, returns null or throws. */
    @Nullable
    String claimedKeyId(C call);

    /** Called instead of {@link #authenticate} if the API is open to everyone. */
    default void checkAnonymous(C call) {}

    /**
     * Checks that the key may use the call's action, and counts the call against its quota. Not called for unknown
     * actions.
     */
    void authorize(C call, Key<?> key);
}
