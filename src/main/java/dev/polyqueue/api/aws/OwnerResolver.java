package dev.polyqueue.api.aws;

import dev.polyqueue.api.aws.auth.Signer;
import dev.polyqueue.api.aws.auth.SigningSecret;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.KeyRing;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Remembers the key for which the server keeps moving messages, so that its rights can be checked again. The owner is
 * stored among the attributes of a mapping, or of a queue with a redrive policy, under names that no API shows.
 */
@Component
public class OwnerResolver {

    /** The attribute with the key's ID. */
    private static final String OWNER = "Owner";

    // The key's name and account, by which policies go on naming it after it has been removed
    private static final String OWNER_NAME = "OwnerName";
    private static final String OWNER_ACCOUNT = "OwnerAccount";

    /** Begins the attributes with the condition keys of the owner's request. */
    private static final String CONDITION_KEY = "aws:";

    private record Owner(String account, String region, Signer signer, Map<String, String> requestConditionKeys)
            implements AwsPrincipal {}

    private final KeyRing<SigningSecret> keys;
    private final InstantSource wallClock;

    OwnerResolver(@Qualifier(AwsKeys.BEAN) KeyRing<SigningSecret> keys, InstantSource wallClock) {
        this.keys = keys;
        this.wallClock = wallClock;
    }

    /** Makes the caller's key the owner. A caller without a key leaves the attributes without one. */
    public static Map<String, String> set(Map<String, String> attributes, AwsPrincipal caller) {
        Map<String, String> changed = remove(attributes);
        Signer signer = caller.signer();
        if (signer != null) {
            changed.put(OWNER, signer.key().id());
            changed.put(OWNER_NAME, caller.name());
            changed.put(OWNER_ACCOUNT, caller.account());
            changed.putAll(caller.requestConditionKeys());
        }
        return changed;
    }

    public static boolean has(Map<String, String> attributes) {
        return attributes.containsKey(OWNER);
    }

    /** Returns a copy without the owner. */
    public static Map<String, String> remove(Map<String, String> attributes) {
        Map<String, String> changed = new HashMap<>(attributes);
        changed.keySet().removeIf(OwnerResolver::describesOwner);
        return changed;
    }

    /** Returns new attributes with the owner of the old ones. */
    public static Map<String, String> keep(Map<String, String> old, Map<String, String> attributes) {
        Map<String, String> changed = new HashMap<>(old);
        changed.keySet().removeIf(name -> !describesOwner(name));
        changed.putAll(attributes);
        return changed;
    }

    private static boolean describesOwner(String attribute) {
        return attribute.startsWith(OWNER) || attribute.startsWith(CONDITION_KEY);
    }

    /** The ID of the owner's key; empty if there is no owner, or if the server now accepts everyone. */
    public Optional<String> keyId(Map<String, String> attributes) {
        return keys.areRequired() ? Optional.ofNullable(attributes.get(OWNER)) : Optional.empty();
    }

    /**
     * The owner with its current rights, as if it repeated its request now, in a queue's region. Empty like
     * {@link #keyId}, and if the key has been removed.
     */
    public Optional<AwsPrincipal> find(Map<String, String> attributes, QueueKey queue) {
        return keyId(attributes).map(keys::find).flatMap(key -> owner(key, attributes, queue));
    }

    /** Like {@link #find}, but a removed key keeps its name and account, so that policies still apply to it. */
    public Optional<AwsPrincipal> findEvenIfRemoved(Map<String, String> attributes, QueueKey queue) {
        return find(attributes, queue)
                .or(() -> keyId(attributes)
                        .map(id -> Key.removed(
                                id,
                                attributes.getOrDefault(OWNER_NAME, id),
                                attributes.getOrDefault(OWNER_ACCOUNT, queue.account())))
                        .flatMap(key -> owner(key, attributes, queue)));
    }

    private Optional<AwsPrincipal> owner(Key<?> key, Map<String, String> attributes, QueueKey queue) {
        Signer signer = new Signer(key, queue.region(), wallClock.instant());
        return Optional.ofNullable(key.account())
                .map(account -> new Owner(account, queue.region(), signer, attributes));
    }
}
