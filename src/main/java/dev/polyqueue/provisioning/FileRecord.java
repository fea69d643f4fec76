package dev.polyqueue.provisioning;

import dev.polyqueue.engine.applied.AppliedFile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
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
     * @param current the version that was last applied; empty if no run has finished applying the file
     * @param retired the versions that {@code apply} or a rollout has replaced for good
     * @param unnamed the versions from before the file had a name
     * @param left like the declarations, for what earlier files without a name had and the last one lacks
     * @param source the digest of what was written in the file; null if no run has finished applying it
     */
    record Content(
            Map<String, Map<String, String>> declarations,
            Set<String> announced,
            List<String> versions,
            String current,
            Set<String> retired,
            Set<String> unnamed,
            Map<String, Map<String, String>> left,
            @Nullable String source) {

        Content {
            // Earlier releases did not store these
            current = Objects.requireNonNullElse(current, versions.isEmpty() ? "" : versions.getFirst());
            retired = Objects.requireNonNullElse(retired, Set.of());
            unnamed = Objects.requireNonNullElse(unnamed, Set.of());
            left = Objects.requireNonNullElse(left, Map.of());
        }
    }

    /** A record without a name, to which no file has been applied. */
    static FileRecord of(String path, Map<String, Map<String, String>> left) {
        return new FileRecord(
                UUID.randomUUID(),
                null,
                path,
                new Content(Map.of(), Set.of(), List.of(), "", Set.of(), Set.of(), left, null));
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
        return Stream.of(content.declarations.keySet(), content.announced, content.left.keySet())
                .flatMap(Set::stream)
                .distinct()
                .map(DeclarationId::new);
    }

    /** Also true of an object that {@link #isLeft}. */
    boolean declares(DeclarationId object) {
        return content.declarations.containsKey(object.text()) || isLeft(object);
    }

    /** Whether only an earlier file without a name declared an object. */
    boolean isLeft(DeclarationId object) {
        return content.left.containsKey(object.text()) && !content.declarations.containsKey(object.text());
    }

    /** The values of each object that {@link #isLeft}. */
    Map<String, Map<String, String>> leftObjects() {
        return ids().filter(this::isLeft).collect(Collectors.toMap(DeclarationId::text, this::valuesOf));
    }

    /** Like {@link #declares}, but also true of an announced object. */
    boolean has(DeclarationId object) {
        return declares(object) || content.announced.contains(object.text());
    }

    /** The digests of the values with which an object was last declared, by key. */
    Map<String, String> valuesOf(DeclarationId object) {
        return (isLeft(object) ? content.left : content.declarations).getOrDefault(object.text(), Map.of());
    }

    /** Like {@link #valuesOf}, with the values that earlier files without a name have left. */
    Map<String, String> allValuesOf(DeclarationId object) {
        Map<String, String> values = new TreeMap<>(content.left.getOrDefault(object.text(), Map.of()));
        values.putAll(valuesOf(object));
        return values;
    }

    /** Empty if no run has finished applying the file. */
    String version() {
        return content.current;
    }

    boolean isAtVersion(String version) {
        return version().equals(version);
    }

    boolean hasHad(String version) {
        return content.versions.contains(version);
    }

    boolean hasRetired(String version) {
        return content.retired.contains(version);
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
                content.unnamed,
                content.left,
                content.source);
    }

    /** The same record, to none of whose versions a start may return. */
    FileRecord retired() {
        return withHistory(content.versions, Set.copyOf(content.versions), content.unnamed);
    }

    /** The record for a named file, to which a version is new if only a file without a name has had it. */
    FileRecord forNamed(String version) {
        List<String> versions = new ArrayList<>(content.versions);
        Set<String> retired = new HashSet<>(content.retired);
        Set<String> unnamed = new HashSet<>(name == null ? content.versions : content.unnamed);
        if (unnamed.remove(version) && !isAtVersion(version)) {
            versions.remove(version);
            retired.remove(version);
        }
        return withHistory(versions, retired, unnamed);
    }

    private FileRecord withHistory(List<String> versions, Set<String> retired, Set<String> unnamed) {
        Content changed = new Content(
                content.declarations,
                content.announced,
                versions,
                content.current,
                retired,
                unnamed,
                content.left,
                content.source);
        return new FileRecord(id, name, path, changed);
    }

    /** @param retiresOthers whether no start may return to another of the known versions */
    Content finished(LoadedFile file, Map<String, Map<String, String>> left, boolean retiresOthers) {
        List<String> versions = hasHad(file.version())
                ? content.versions
                : Stream.concat(Stream.of(file.version()), content.versions.stream())
                        .limit(MAX_VERSIONS)
                        .toList();
        Set<String> retired = versions.stream()
                .filter(version -> !version.equals(file.version()) && (retiresOthers || hasRetired(version)))
                .collect(Collectors.toSet());
        return new Content(
                file.declarations(), Set.of(), versions, file.version(), retired, content.unnamed, left, file.source());
    }
}
