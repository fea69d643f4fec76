package dev.polyqueue.provisioning;

import dev.polyqueue.provisioning.ApiSection.Declared;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * One of the files that this server has loaded, with its record from the last time.
 *
 * @param declarations as in {@link FileRecord.Content}
 * @param version the digest of the declarations
 */
record LoadedFile(String path, Map<String, Map<String, String>> declarations, String version, FileRecord previous) {

    /**
     * Finds out what each file declares, and which record is its own.
     *
     * @param names the files and {@code cdk.out} directories, as the user gave them
     * @param records with the most recently applied file first
     */
    static List<LoadedFile> allOf(Collection<String> names, List<Declared> declared, List<FileRecord> records) {
        Map<String, Map<String, Map<String, String>>> files = declarationsByPath(names, declared);
        Set<DeclarationId> roots =
                declared.stream().map(each -> each.id().root()).collect(Collectors.toSet());
        List<FileRecord> elsewhere = records.stream()
                .filter(record -> !files.containsKey(record.path()))
                .collect(Collectors.toCollection(ArrayList::new));
        List<LoadedFile> loaded = new ArrayList<>();
        files.forEach((path, declarations) -> {
            String version = DeclaredValues.digest(declarations);
            FileRecord previous = atSamePath(path, declarations.isEmpty(), roots, records)
                    .or(() -> moved(version, elsewhere))
                    .orElseGet(() -> FileRecord.empty(path));
            elsewhere.remove(previous);
            loaded.add(new LoadedFile(path, declarations, version, previous));
        });
        return loaded;
    }

    private static Map<String, Map<String, Map<String, String>>> declarationsByPath(
            Collection<String> names, List<Declared> declared) {
        Map<String, Map<String, Map<String, String>>> files = new LinkedHashMap<>();
        names.forEach(name -> files.put(absolute(name).toString(), new TreeMap<>()));
        Map<String, Map<String, Map<String, String>>> byName = new HashMap<>();
        for (Declared each : declared) {
            valuesIn(each.location().file(), each, byName, files);
            each.values()
                    .forEach((key, value) ->
                            valuesIn(each.fileOf(key), each, byName, files).put(key, DeclaredValues.digest(value)));
        }
        return files;
    }

    /** The stacks in a {@code cdk.out} directory count as one file, so that removing a stack is an edit. */
    private static Map<String, String> valuesIn(
            String name,
            Declared declared,
            Map<String, Map<String, Map<String, String>>> byName,
            Map<String, Map<String, Map<String, String>>> byPath) {
        return byName.computeIfAbsent(name, absent -> {
                    Path path = absolute(name);
                    Map<String, Map<String, String>> directory = byPath.get(String.valueOf(path.getParent()));
                    return directory != null
                            ? directory
                            : byPath.computeIfAbsent(path.toString(), included -> new TreeMap<>());
                })
                .computeIfAbsent(declared.id().text(), absent -> new TreeMap<>());
    }

    /** Does not follow links, whose targets change with each release in Kubernetes and elsewhere. */
    private static Path absolute(String name) {
        return Path.of(name).toAbsolutePath().normalize();
    }

    /**
     * Containers often mount different files at one path. So a record belongs to this server only if it has an object
     * in common with its files, or if the file is empty and the record is the only one.
     */
    private static Optional<FileRecord> atSamePath(
            String path, boolean isEmpty, Set<DeclarationId> roots, List<FileRecord> records) {
        List<FileRecord> candidates =
                records.stream().filter(record -> record.path().equals(path)).toList();
        ToLongFunction<FileRecord> common =
                record -> record.ids().filter(id -> roots.contains(id.root())).count();
        return candidates.stream()
                .filter(record -> common.applyAsLong(record) > 0
                        || record.ids().findAny().isEmpty()
                        || (isEmpty && candidates.size() == 1))
                .max(Comparator.comparingLong(common));
    }

    /** The record of a file that declared exactly the same, and is gone. */
    private static Optional<FileRecord> moved(String version, List<FileRecord> records) {
        return records.stream()
                .filter(record -> record.isAtVersion(version) && !Files.exists(Path.of(record.path())))
                .findFirst();
    }

    /** Whether the file is back at an earlier version, as when an old server restarts in a rolling deployment. */
    boolean hasReturned() {
        return previous.content().versions().indexOf(version) > 0
                || (previous.isAtVersion(version)
                        && !previous.content().declarations().equals(declarations));
    }
}
