package dev.polyqueue.security;

import dev.polyqueue.api.dispatch.ApiCall;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.Keys;

/**
 * What Spring Security needs to know of an API. Each API has one such bean. All methods refuse by throwing the API's own error.
 *
 * @param <C> the calls of the API
 */
public interface ApiAuthenticator<C extends ApiCall> {

    Class<C> callType();

    /** The keys that are in force, and whether one is required. */
    Keys<?> keys();

    /** Returns the key with which a call is signed. Called only if keys are required. */
    Key<?> authenticate(C call);

    /** Called instead of {@link #authenticate} if the API is open to everyone. */
    default void checkAnonymous(C call) {}

    /** Checks the right to use the call's action, and counts the call against the key's quota. Not called for unknown actions. */
    void authorize(C call, Key<?> key);
}
