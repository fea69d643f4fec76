package dev.polyqueue.provisioning;

import dev.polyqueue.provisioning.ApiSection.Declared;
import java.io.File;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.springframework.util.StringUtils;

/**
 * One of the files that this server has loaded, with its record from the last time.
 *
 * @param declarations as in {@link FileRecord.Content}
 * @param version the digest of the declarations
 * @param source the digest of what is written in the file. A template's declarations also depend on other templates
 * @param hasReturned whether it is back at an earlier version, as when an old server restarts in a rolling deployment
 */
record LoadedFile(
        String path,
        Map<String, Map<String, String>> declarations,
        String version,
        String source,
        FileRecord previous,
        boolean hasReturned) {

    /**
     * Finds out what each file declares, and which record is its own.
     *
     * @param records with the most recently applied file first
     */
    static List<LoadedFile> allOf(GivenFiles given, List<Declared> declared, List<FileRecord> records) {
        UnaryOperator<String> pathOf = paths(given.names());
        Map<String, Map<String, Map<String, String>>> files = declarationsByPath(given.names(), declared, pathOf);
        Map<String, String> sources = given.contents().stream()
                .collect(Collectors.groupingBy(
                        content -> pathOf.apply(content.location().file()),
                        Collectors.mapping(content -> String.valueOf(content.plain()), Collectors.joining())));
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
            boolean hasReturned = previous.content().versions().contains(version)
                    && !previous.content().declarations().equals(declarations);
            // An included file has no content of its own
            String source = sources.containsKey(path) ? DeclaredValues.digest(sources.get(path)) : version;
            loaded.add(new LoadedFile(path, declarations, version, source, previous, hasReturned));
        });
        return loaded;
    }

    private static Map<String, Map<String, Map<String, String>>> declarationsByPath(
            List<String> names, List<Declared> declared, UnaryOperator<String> pathOf) {
        Map<String, Map<String, Map<String, String>>> files = new LinkedHashMap<>();
        names.forEach(name -> files.put(pathOf.apply(name), new TreeMap<>()));
        for (Declared each : declared) {
            Function<String, Map<String, String>> valuesIn =
                    name -> files.computeIfAbsent(pathOf.apply(name), included -> new TreeMap<>())
                            .computeIfAbsent(each.id().text(), absent -> new TreeMap<>());
            Map<String, String> unused = valuesIn.apply(each.location().file()); // even if it has no values
            each.values()
                    .forEach((key, value) -> valuesIn.apply(each.fileOf(key)).put(key, DeclaredValues.digest(value)));
        }
        return files;
    }

    /** The stacks in a {@code cdk.out} directory count as one file, so that removing a stack is an edit. */
    private static UnaryOperator<String> paths(List<String> names) {
        Set<String> given = names.stream().map(LoadedFile::absolute).collect(Collectors.toSet());
        return name -> {
            String path = absolute(name);
            String directory = new File(path).getParent();
            return directory != null && given.contains(directory) ? directory : path;
        };
    }

    /**
     * Does not follow links, whose targets change with each release in Kubernetes and elsewhere. A {@code Path} would
     * not do, because the name of ElasticMQ's configuration can be a list of files.
     */
    static String absolute(String name) {
        return new File(StringUtils.cleanPath(new File(name).getAbsolutePath())).getPath();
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
                .filter(record -> record.isAtVersion(version) && !new File(record.path()).exists())
                .findFirst();
    }

    /** Whether nobody has edited the file, and yet it declares other things. */
    boolean isChangedByOthers() {
        return source.equals(previous.content().source()) && !previous.isAtVersion(version);
    }
}
