package dev.polyqueue.api.oci.resource;

import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A queue or a consumer group. The names of its attributes are in {@link ResourceAttributes}. */
public interface OciResource {

    /** The OCID. */
    String id();

    Map<String, String> attributes();

    /** When the engine stored the resource, in epoch milliseconds. */
    long createdAt();

    LifecycleState state(long now);

    default @Nullable String attribute(String name) {
        return attributes().get(name);
    }

    default String displayName() {
        return attributes().getOrDefault(ResourceAttributes.DISPLAY_NAME, "");
    }

    /** The time of creation in epoch milliseconds. */
    default long timeCreated() {
        String created = attribute(ResourceAttributes.CREATED);
        return created == null ? createdAt() : Long.parseLong(created);
    }

    /** The time of the last change in epoch milliseconds. */
    default long timeUpdated() {
        return Math.max(timeCreated(), Long.parseLong(attributes().getOrDefault(ResourceAttributes.UPDATED, "0")));
    }

    default Lifecycle lifecycle() {
        return Lifecycle.parse(attribute(ResourceAttributes.LIFECYCLE));
    }

    /** The etag, which differs after every change and in every state (contract section 5.4). */
    default String etag(long now) {
        return attributes().getOrDefault(ResourceAttributes.ETAG, "")
                + "-"
                + state(now).name().toLowerCase(Locale.ROOT);
    }

    default DefinedTags definedTags() {
        return DefinedTags.parse(attribute(ResourceAttributes.DEFINED_TAGS));
    }
}
