package dev.polyqueue.api.oci;

import dev.polyqueue.api.oci.Lifecycle.State;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A queue or a consumer group. Its attributes are stored as text, under the names in {@link OciQueue}. */
interface OciResource {

    /** The OCID. */
    String id();

    Map<String, String> attributes();

    /** When the engine stored the resource, in epoch milliseconds. */
    long createdAt();

    State state(long now);

    default @Nullable String attribute(String name) {
        return attributes().get(name);
    }

    default String displayName() {
        return attributes().getOrDefault(OciQueue.DISPLAY_NAME, "");
    }

    /** The time of creation in epoch milliseconds. */
    default long timeCreated() {
        String created = attribute(OciQueue.CREATED);
        return created == null ? createdAt() : Long.parseLong(created);
    }

    /** The time of the last change in epoch milliseconds. */
    default long timeUpdated() {
        return Math.max(timeCreated(), Long.parseLong(attributes().getOrDefault(OciQueue.UPDATED, "0")));
    }

    default Lifecycle lifecycle() {
        return Lifecycle.parse(attribute(OciQueue.LIFECYCLE));
    }

    /** The etag, which differs after every change and in every state (contract section 5.4). */
    default String etag(long now) {
        return attributes().getOrDefault(OciQueue.ETAG, "")
                + "-"
                + state(now).name().toLowerCase(Locale.ROOT);
    }
}
