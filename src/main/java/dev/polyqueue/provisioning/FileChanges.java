package dev.polyqueue.provisioning;

import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.Edits.Basis;
import dev.polyqueue.provisioning.FileRecord.Content;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a server's files with their records. Only what these files once declared can be reset or removed, and only
 * if no other recorded file declares it: one that another server loads, or an optional one that is missing.
 */
public final class FileChanges {

    /** For files that tests send. They have no records, so all their values are set, and nothing is removed. */
    static final FileChanges UNRECORDED = new FileChanges(GivenFiles.NONE, List.of(), List.of());

    /** Stands for a value that an unfinished start may or may not have set. It equals no digest. */
    private static final String UNKNOWN = "";

    private static final int MAX_VERSIONS = 10;

    private final List<LoadedFile> files;
    private final List<FileRecord> others;
    private final boolean isOptionalFileGone;

    /** @param records with the most recently applied file first */
    FileChanges(GivenFiles given, List<Declared> declared, List<FileRecord> records) {
        this.files = LoadedFile.allOf(given, declared, records);
        Set<UUID> own = previous().map(FileRecord::id).collect(Collectors.toSet());
        this.others =
                records.stream().filter(record -> !own.contains(record.id())).toList();
        List<String> missing =
                given.missing().stream().map(LoadedFile::absolute).toList();
        this.isOptionalFileGone = others.stream().anyMatch(record -> missing.contains(record.path()));
    }

    /**
     * Whether a file waits for an optional one to return, like a template whose imports have become stand-ins. Nothing
     * that it declared is removed, and its record stays that of an unfinished start.
     */
    private boolean isWaiting(LoadedFile file) {
        return isOptionalFileGone && file.isChangedByOthers();
    }

    List<String> waitingFiles() {
        return files.stream().filter(this::isWaiting).map(LoadedFile::path).toList();
    }

    private Stream<LoadedFile> settled() {
        return files.stream().filter(file -> !isWaiting(file));
    }

    boolean isRecorded() {
        return !files.isEmpty();
    }

    /** What has changed in a declaration, even if it has moved from one file to another. */
    public Edits editsOf(Declared declared) {
        if (!isRecorded()) {
            return new Edits(declared.values().keySet(), Set.of(), Basis.NOTHING, false);
        }
        DeclarationId id = declared.id();
        boolean isFirst = isFirst(id);
        List<FileRecord> known = isFirst
                ? others.stream().filter(record -> record.declares(id)).limit(1).toList()
                : previous().toList();
        Set<String> changed = new HashSet<>();
        declared.values().forEach((key, value) -> {
            String digest = DeclaredValues.digest(value);
            if (known.stream()
                    .noneMatch(record -> digest.equals(record.valuesOf(id).get(key)))) {
                changed.add(key);
            }
        });
        Set<String> removed = droppedKeys(id);
        removed.removeAll(keptKeys(id).keySet());
        boolean hasReturned =
                files.stream().anyMatch(file -> file.declarations().containsKey(id.text()) && file.hasReturned());
        Basis basis = known.isEmpty() ? Basis.NOTHING : isFirst ? Basis.OTHER_FILE : Basis.OWN_FILE;
        return new Edits(changed, removed, basis, isFirst || hasReturned);
    }

    private boolean isFirst(DeclarationId id) {
        return previous().noneMatch(record -> record.declares(id));
    }

    private Set<String> droppedKeys(DeclarationId id) {
        Set<String> keys = new TreeSet<>();
        settled().forEach(file -> keys.addAll(file.previous().valuesOf(id).keySet()));
        files.forEach(file -> keys.removeAll(
                file.declarations().getOrDefault(id.text(), Map.of()).keySet()));
        return keys;
    }

    /** The keys that these files have dropped from a declaration, with the path of another file that has them. */
    Map<String, String> keptKeys(DeclarationId id) {
        Map<String, String> kept = new TreeMap<>();
        for (String key : droppedKeys(id)) {
            others.stream()
                    .filter(record -> record.valuesOf(id).containsKey(key))
                    .forEach(record -> kept.putIfAbsent(key, record.path()));
        }
        return kept;
    }

    /** The children of objects of this kind that the files once declared, and no longer do. */
    public List<DeclarationId> dropped(String kind) {
        return settled()
                .flatMap(file -> file.previous().ids())
                .filter(id -> id.isChildOf(kind))
                .filter(id ->
                        files.stream().noneMatch(file -> file.declarations().containsKey(id.text())))
                .distinct()
                .toList();
    }

    /** The path of another file that declares an object. */
    Optional<String> otherFileOf(DeclarationId id) {
        return others.stream()
                .filter(record -> record.declares(id))
                .map(FileRecord::path)
                .findFirst();
    }

    /**
     * The records to store before anything is applied. If the start then fails, the next one finishes or undoes its
     * work, whichever version of the files it has.
     */
    List<FileRecord> recordsBefore() {
        return files.stream()
                .filter(file ->
                        !file.declarations().equals(file.previous().content().declarations()))
                .map(this::recordBefore)
                .toList();
    }

    private FileRecord recordBefore(LoadedFile file) {
        FileRecord previous = file.previous();
        Map<String, Map<String, String>> declarations =
                new TreeMap<>(previous.content().declarations());
        Set<String> announced = new TreeSet<>(previous.content().announced());
        file.declarations().forEach((text, wanted) -> {
            DeclarationId id = new DeclarationId(text);
            if (isFirst(id)) {
                announced.add(text);
            } else {
                Map<String, String> values = new HashMap<>(previous.valuesOf(id));
                wanted.keySet().forEach(key -> values.putIfAbsent(key, UNKNOWN));
                values.replaceAll((key, digest) -> digest.equals(wanted.get(key)) ? digest : UNKNOWN);
                declarations.put(text, values);
            }
        });
        Content content = previous.content();
        return new FileRecord(
                previous.id(), file.path(), new Content(declarations, announced, content.versions(), content.source()));
    }

    /** The records to store once everything is applied. */
    List<FileRecord> recordsAfter() {
        return settled()
                .filter(file -> !file.declarations().isEmpty()
                        || file.previous().ids().findAny().isPresent())
                .map(file -> {
                    List<String> versions = Stream.concat(
                                    Stream.of(file.version()), file.previous().content().versions().stream())
                            .distinct()
                            .limit(MAX_VERSIONS)
                            .toList();
                    Content content = new Content(file.declarations(), Set.of(), versions, file.source());
                    return new FileRecord(file.previous().id(), file.path(), content);
                })
                .toList();
    }

    private Stream<FileRecord> previous() {
        return files.stream().map(LoadedFile::previous);
    }
}
