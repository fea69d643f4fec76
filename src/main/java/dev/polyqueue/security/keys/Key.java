package dev.polyqueue.security.keys;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A key with which a caller signs requests.
 *
 * @param id the key's ID in signatures
 * @param secret the secret or public key that verifies signatures
 * @param name the caller's display name; by default the ID
 * @param account the caller's account; null if the API's callers have no accounts
 * @param rights the actions and queues that the caller may use
 * @param quota the caller's limits on requests and stored messages
 * @param <S> the type of the secret
 */
public record Key<S>(
        String id, S secret, String name, @Nullable String account, Rights rights, Quota quota) {

    /** A key without restrictions. */
    public static <S> Key<S> unrestricted(String id, S secret) {
        return new Key<>(id, secret, id, null, Rights.ALL, Quota.unlimited());
    }

    /** Stands for a removed key in the policies that name it. It has no secret, and restricts nothing itself. */
    public static Key<String> removed(String id, String name, String account) {
        return new Key<>(id, "", name, account, Rights.ALL, Quota.unlimited());
    }

    Key<S> withAccount(@Nullable String owner) {
        return new Key<>(id, secret, name, owner, rights, quota);
    }

    /**
     * Counts a request against the key's quota, and throws if the quota is exceeded.
     *
     * @param sends whether the request sends messages
     * @param refusal creates the API's throttling error from a message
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
