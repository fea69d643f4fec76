package dev.polyqueue.provisioning;

import dev.polyqueue.engine.applied.AppliedFile;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** What a file declared when it was last applied. */
record FileRecord(UUID id, String path, Content content) {

    /**
     * The part that is stored as JSON.
     *
     * @param declarations for each object's ID, the digest of each key's value
     * @param announced the IDs of further objects, which an unfinished start may have created
     * @param versions the digests of the file's latest versions, newest first
     * @param source the digest of what was written in the file; null if no start has finished applying it
     */
    record Content(
            Map<String, Map<String, String>> declarations,
            Set<String> announced,
            List<String> versions,
            @Nullable String source) {}

    /** The record of a file that has never been applied. */
    static FileRecord empty(String path) {
        return new FileRecord(UUID.randomUUID(), path, new Content(Map.of(), Set.of(), List.of(), null));
    }

    static FileRecord of(AppliedFile stored) {
        return new FileRecord(
                stored.id(), stored.path(), JsonMapper.shared().readValue(stored.content(), Content.class));
    }

    AppliedFile toStored() {
        return new AppliedFile(id, path, JsonMapper.shared().writeValueAsString(content));
    }

    Stream<DeclarationId> ids() {
        return Stream.concat(content.declarations.keySet().stream(), content.announced.stream())
                .map(DeclarationId::new);
    }

    boolean declares(DeclarationId object) {
        return content.declarations.containsKey(object.text());
    }

    /** The digests of an object's values, by key. */
    Map<String, String> valuesOf(DeclarationId object) {
        return content.declarations.getOrDefault(object.text(), Map.of());
    }

    boolean isAtVersion(String version) {
        return content.versions.indexOf(version) == 0;
    }
}
