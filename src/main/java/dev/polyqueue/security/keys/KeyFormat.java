package dev.polyqueue.security.keys;

import dev.polyqueue.engine.queue.Provider;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * Describes a provider's keys and how to read them. Each provider has one implementation.
 *
 * @param <S> the type of the secret or public key that verifies signatures
 */
public interface KeyFormat<S> {

    /** The API's display name. */
    default String api() {
        return provider().queueApi().name();
    }

    Provider provider();

    /** The name of the API's section in the keys file. */
    default String section() {
        return provider().queueApi().label();
    }

    /**
     * The secret's field name in the keys file. The same name with the suffix {@code File} refers to a file that holds
     * the secret.
     */
    default String secretName() {
        return "secret";
    }

    /**
     * Parses a secret.
     *
     * @param what describes the text at the start of an error message, which never quotes the text itself
     * @throws dev.polyqueue.platform.settings.InvalidSettingException if the text is invalid
     */
    S secret(String what, String text);

    /** Whether a text is this secret, in constant time. Always false for a public key. */
    default boolean isSecret(S secret, String text) {
        return false;
    }

    /** The account format for error messages, such as {@code 12 digits}; null if callers have no accounts. */
    default @Nullable String accountRule() {
        return null;
    }

    default boolean isAccount(String text) {
        return false;
    }

    /** The default account of a key whose entry has none; null if callers have no accounts. */
    default @Nullable String accountOf(String id, Environment environment) {
        return null;
    }

    /** The names of all actions. */
    Collection<String> actions();

    /** The keys configured in the API's settings, by ID. */
    Map<String, Key<S>> inSettings(Environment environment);
}
