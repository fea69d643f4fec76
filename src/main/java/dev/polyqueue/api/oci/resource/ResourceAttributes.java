package dev.polyqueue.api.oci.resource;

import dev.polyqueue.api.oci.workrequest.Work;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** The names of the attributes that the engine stores, as text, with OCI's queues and consumer groups. */
public final class ResourceAttributes {

    public static final String DISPLAY_NAME = "displayName";
    public static final String COMPARTMENT = "compartmentId";
    public static final String CHANNEL_LIMIT = "channelConsumptionLimit";
    public static final String ENCRYPTION_KEY = "customEncryptionKeyId";
    public static final String CAPABILITIES = "capabilities";
    public static final String CONTENT_BASED_DEDUPLICATION = "isContentBasedDedupEnabled";

    static final String DEFINED_TAGS = "definedTags";
    static final String ETAG = "etag";
    static final String LIFECYCLE = "lifecycle";
    static final String UPDATED = "timeUpdated";
    static final String CREATED = "timeCreated";

    /** The work request that created the resource. */
    static final String CREATED_BY = "createdBy";

    private ResourceAttributes() {}

    /** Adds the attributes that a resource gets when it is created. */
    public static Map<String, String> created(Map<String, String> attributes, Work work) {
        Map<String, String> marked = new HashMap<>(attributes);
        marked.put(CREATED, Long.toString(work.acceptedAt()));
        marked.put(CREATED_BY, work.id());
        return changed(marked, work);
    }

    /** Updates the attributes that every change of a resource updates (contract sections 2.5 and 5.4). */
    static Map<String, String> changed(Map<String, String> attributes, Work work) {
        Map<String, String> marked = new HashMap<>(attributes);
        marked.put(ETAG, UUID.randomUUID().toString());
        marked.put(LIFECYCLE, Lifecycle.during(work).text());
        marked.put(UPDATED, Long.toString(work.acceptedAt()));
        return marked;
    }

    /** The attributes of a resource with its current operation marked as finished. */
    static Map<String, String> finished(Map<String, String> attributes) {
        Map<String, String> marked = new HashMap<>(attributes);
        marked.computeIfPresent(
                LIFECYCLE, (_, text) -> Lifecycle.parse(text).finished().text());
        return marked;
    }
}
