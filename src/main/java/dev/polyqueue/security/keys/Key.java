package dev.polyqueue.security.keys;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A key with which a caller signs requests.
 *
 * @param id names the key in signatures
 * @param secret what signatures are checked with
 * @param name the name of the caller, for people. By default the ID
 * @param account the caller's account; null if each request names its own
 * @param rights what the caller may do
 * @param quota how much the caller may use
 * @param <S> the type of the secret
 */
public record Key<S>(
        String id, S secret, String name, @Nullable String account, Rights rights, Quota quota) {

    /** A key without restrictions. */
    public static <S> Key<S> unrestricted(String id, S secret) {
        return new Key<>(id, secret, id, null, Rights.ALL, Quota.unlimited());
    }

    Key<S> withAccount(@Nullable String owner) {
        return new Key<>(id, secret, name, owner, rights, quota);
    }

    /**
     * Counts a request of the caller.
     *
     * @param sends whether it sends messages
     * @param refusal returns the API's error for too many requests, given the reason
     */
    public void use(boolean sends, Function<String, ? extends RuntimeException> refusal) {
        String reason = quota.use(sends);
        if (reason != null) {
            throw refusal.apply("The key " + name + " " + reason);
        }
    }

    /** Leaves out the secret. */
    @Override
    public String toString() {
        return name.equals(id) ? id : name + " (" + id + ")";
    }
}
