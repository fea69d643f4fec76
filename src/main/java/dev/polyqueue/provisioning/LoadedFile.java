package dev.polyqueue.provisioning;

import dev.polyqueue.provisioning.ApiSection.Declared;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one source declares.
 *
 * @param declarations as in {@link FileRecord.Content}
 * @param version the digest of the declarations
 * @param source the digest of what is written in the file. A template's declarations also depend on other templates
 */
record LoadedFile(Source origin, Map<String, Map<String, String>> declarations, String version, String source) {

    static List<LoadedFile> allOf(GivenFiles given, List<Declared> declared) {
        Function<String, Source> sourceOf = given.sourceFinder();
        Map<Source, Map<String, Map<String, String>>> files = new LinkedHashMap<>();
        given.sources().forEach(source -> files.put(sourceOf.apply(source.file()), new TreeMap<>()));
        for (Declared each : declared) {
            Function<String, Map<String, String>> valuesIn =
                    name -> files.computeIfAbsent(sourceOf.apply(name), _ -> new TreeMap<>())
                            .computeIfAbsent(each.id().text(), _ -> new TreeMap<>());
            Map<String, String> _ = valuesIn.apply(each.location().file()); // even if it has no values
            each.values()
                    .forEach((key, value) -> valuesIn.apply(each.fileOf(key)).put(key, DeclaredValues.digest(value)));
        }
        Map<Source, String> texts = given.contents().stream()
                .collect(Collectors.groupingBy(
                        content -> sourceOf.apply(content.location().file()),
                        Collectors.mapping(content -> String.valueOf(content.plain()), Collectors.joining())));
        List<LoadedFile> loaded = new ArrayList<>();
        files.forEach((origin, declarations) -> {
            String version = DeclaredValues.digest(declarations);
            // An included file has no content of its own
            String source = texts.containsKey(origin) ? DeclaredValues.digest(texts.get(origin)) : version;
            loaded.add(new LoadedFile(origin, declarations, version, source));
        });
        return loaded;
    }

    boolean isNamed() {
        return origin.name() != null;
    }

    Stream<DeclarationId> ids() {
        return declarations.keySet().stream().map(DeclarationId::new);
    }

    boolean declares(DeclarationId id) {
        return declarations.containsKey(id.text());
    }

    /** The digests of an object's values, by key. */
    Map<String, String> valuesOf(DeclarationId id) {
        return declarations.getOrDefault(id.text(), Map.of());
    }

    /**
     * Whether a record was made where this file lies. A release has a new working directory, so the same relative path
     * will do if both declare one function, whose triggers would otherwise add up.
     */
    boolean liesAt(FileRecord record) {
        String relative = origin.relativePath();
        return record.path().equals(origin.path())
                || (relative != null
                        && Source.endsWith(record.path(), relative)
                        && record.ids().anyMatch(id -> id.isOf(DeclarationId.FUNCTION) && declares(id)));
    }
}
