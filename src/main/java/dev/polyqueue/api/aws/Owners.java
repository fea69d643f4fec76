package dev.polyqueue.api.aws;

import dev.polyqueue.api.aws.auth.Signer;
import dev.polyqueue.api.aws.auth.SigningSecret;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.security.keys.Key;
import dev.polyqueue.security.keys.Keys;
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
public class Owners {

    /** The attribute with the key's ID. */
    private static final String OWNER = "Owner";

    /** Begins the attributes with the condition keys of the owner's request. */
    private static final String CONDITION_KEY = "aws:";

    private record Owner(String account, String region, Signer signer, Map<String, String> requestConditionKeys)
            implements AwsPrincipal {}

    private final Keys<SigningSecret> keys;
    private final InstantSource wallClock;

    Owners(@Qualifier(AwsKeys.BEAN) Keys<SigningSecret> keys, InstantSource wallClock) {
        this.keys = keys;
        this.wallClock = wallClock;
    }

    /** Makes the caller's key the owner. A caller without a key leaves the attributes without one. */
    public static Map<String, String> set(Map<String, String> attributes, AwsPrincipal caller) {
        Map<String, String> changed = remove(attributes);
        Signer signer = caller.signer();
        if (signer != null) {
            changed.put(OWNER, signer.key().id());
            changed.putAll(caller.requestConditionKeys());
        }
        return changed;
    }

    /** Returns a copy without the owner. */
    public static Map<String, String> remove(Map<String, String> attributes) {
        Map<String, String> changed = new HashMap<>(attributes);
        changed.keySet().removeIf(Owners::describesOwner);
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
        return attribute.equals(OWNER) || attribute.startsWith(CONDITION_KEY);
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
        Key<SigningSecret> key = keyId(attributes).map(keys::find).orElse(null);
        String account = key == null ? null : key.account();
        if (key == null || account == null) {
            return Optional.empty();
        }
        Signer signer = new Signer(key, queue.region(), wallClock.instant());
        return Optional.of(new Owner(account, queue.region(), signer, attributes));
    }
}
