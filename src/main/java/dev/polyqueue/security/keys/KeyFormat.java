package dev.polyqueue.security.keys;

import dev.polyqueue.engine.queue.Dialect;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * What the keys of an API are like. Each dialect has one.
 *
 * @param <S> the type of what signatures are checked with
 */
public interface KeyFormat<S> {

    /** The API's name for people. */
    default String api() {
        return dialect().name();
    }

    Dialect dialect();

    /** The name of the API's section in the keys file. */
    default String section() {
        return dialect().name().toLowerCase(Locale.ROOT);
    }

    /** The name of the secret in the keys file. With {@code File} at its end, it names a file with the secret. */
    default String secretName() {
        return "secret";
    }

    /**
     * Reads what signatures are checked with.
     *
     * @param what the name of the text, with which the message of an exception begins. The message does not contain the text
     * @throws dev.polyqueue.platform.settings.InvalidSettingException if the text is invalid
     */
    S secret(String what, String text);

    /** What an account looks like, such as {@code 12 digits}; null if callers have no accounts. */
    default @Nullable String accountRule() {
        return null;
    }

    default boolean isAccount(String text) {
        return false;
    }

    /** The account of a key whose entry names none; null if each request names its own. */
    default @Nullable String accountOf(String id, Environment environment) {
        return null;
    }

    /** The names of all actions. */
    Collection<String> actions();

    /** The keys in the settings of the API, by ID. */
    Map<String, Key<S>> inSettings(Environment environment);
}
