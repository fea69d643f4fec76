package dev.polyqueue.provisioning;

import dev.polyqueue.engine.applied.AppliedFile;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a file declared when it was last applied.
 *
 * @param name null if the file has none
 * @param path where a server last found it
 */
record FileRecord(UUID id, @Nullable String name, String path, Content content) {

    /** Servers that get their changes from {@code apply} can keep a file that is thousands of versions old. */
    private static final int MAX_VERSIONS = 10_000;

    /**
     * The part that is stored as JSON.
     *
     * @param declarations for each object's ID, the digest of each key's value
     * @param announced the IDs of further objects, which an unfinished run may have created
     * @param versions the digests of the file's versions, with the one that was first seen last at the front
     * @param current the version that was last applied; if it is null, the first of the versions
     * @param retired the versions that {@code apply} or a rollout has replaced for good; null for none
     * @param guessed the earlier versions from an {@linkplain #isInherited inherited} record; null for none
     * @param source the digest of what was written in the file; null if no run has finished applying it
     */
    record Content(
            Map<String, Map<String, String>> declarations,
            Set<String> announced,
            List<String> versions,
            @Nullable String current,
            @Nullable Set<String> retired,
            @Nullable Set<String> guessed,
            @Nullable String source) {}

    /** The record of a file that has never been applied. */
    static FileRecord empty(String path) {
        return new FileRecord(
                UUID.randomUUID(), null, path, new Content(Map.of(), Set.of(), List.of(), null, null, null, null));
    }

    static FileRecord of(AppliedFile stored) {
        Content content = JsonMapper.shared().readValue(stored.content(), Content.class);
        return new FileRecord(stored.id(), stored.name(), stored.path(), content);
    }

    AppliedFile toStored() {
        return new AppliedFile(id, name, path, JsonMapper.shared().writeValueAsString(content));
    }

    /** The name or else the path, for a message. */
    String label() {
        return name == null ? path : name;
    }

    Stream<DeclarationId> ids() {
        return Stream.concat(content.declarations.keySet().stream(), content.announced.stream())
                .map(DeclarationId::new);
    }

    boolean declares(DeclarationId object) {
        return content.declarations.containsKey(object.text());
    }

    /** Like {@link #declares}, but also true of an announced object. */
    boolean has(DeclarationId object) {
        return declares(object) || content.announced.contains(object.text());
    }

    /** The digests of an object's values, by key. */
    Map<String, String> valuesOf(DeclarationId object) {
        return content.declarations.getOrDefault(object.text(), Map.of());
    }

    /** Empty if no run has finished applying the file. */
    String version() {
        return content.current != null || content.versions.isEmpty()
                ? Objects.toString(content.current, "")
                : content.versions.getFirst();
    }

    boolean isAtVersion(String version) {
        return version().equals(version);
    }

    boolean hasHad(String version) {
        return content.versions.contains(version);
    }

    boolean hasRetired(String version) {
        return content.retired != null && content.retired.contains(version);
    }

    boolean hasSameDeclarations(LoadedFile file) {
        return content.declarations.equals(file.declarations());
    }

    /** Whether a release wrote it whose servers answer no roll call, and took any file at a path for an edit. */
    boolean isInherited() {
        return content.current == null && !content.versions.isEmpty();
    }

    /** Whether one of the versions that it {@link #hasHad} may have been another application's file. */
    boolean isGuessed(String version) {
        return isInherited() ? !isAtVersion(version) : content.guessed != null && content.guessed.contains(version);
    }

    /** The versions that were first seen after one that it {@link #hasHad}. */
    List<String> versionsAfter(String version) {
        return content.versions.subList(0, content.versions.indexOf(version));
    }

    /** Identifies one of its versions among those of all files. */
    String qualified(String version) {
        return id + ":" + version;
    }

    /** The content while a run is under way. */
    Content unfinished(Map<String, Map<String, String>> declarations, Set<String> announced) {
        return new Content(
                declarations,
                announced,
                content.versions,
                content.current,
                content.retired,
                content.guessed,
                content.source);
    }

    /**
     * The content after a file that may be a later version has changed some of what it declares.
     *
     * @param retires whether no start may return to any of its versions
     */
    Content overruled(Map<String, Map<String, String>> declarations, boolean retires) {
        return new Content(
                declarations,
                content.announced,
                content.versions,
                content.current,
                retires ? Set.copyOf(content.versions) : content.retired,
                content.guessed,
                content.source);
    }

    /** @param retiresOthers whether no start may return to another of the known versions */
    Content finished(LoadedFile file, boolean retiresOthers) {
        List<String> versions = hasHad(file.version())
                ? content.versions
                : Stream.concat(Stream.of(file.version()), content.versions.stream())
                        .limit(MAX_VERSIONS)
                        .toList();
        Set<String> retired = versions.stream()
                .filter(version -> !version.equals(file.version()) && (retiresOthers || hasRetired(version)))
                .collect(Collectors.toSet());
        Set<String> guessed = versions.stream()
                .filter(version -> !version.equals(file.version()) && isGuessed(version))
                .collect(Collectors.toSet());
        return new Content(file.declarations(), Set.of(), versions, file.version(), retired, guessed, file.source());
    }
}
