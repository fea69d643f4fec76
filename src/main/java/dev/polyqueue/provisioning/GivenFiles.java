package dev.polyqueue.provisioning;

import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.Strings;
import org.jspecify.annotations.Nullable;

/**
 * The queue files that are applied together.
 *
 * @param sources the files and {@code cdk.out} directories that exist
 * @param missing the optional ones that don't, as the user gave them
 */
record GivenFiles(List<Source> sources, List<String> missing, List<Value> contents) {

    /** @param converted the queues converted from ElasticMQ's configuration, by the name of their source */
    static GivenFiles read(List<QueueFile> files, Map<String, Value> converted, Problems problems) {
        List<Source> sources = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        List<Value> contents = new ArrayList<>(converted.values());
        String elasticMqName = files.stream()
                .filter(QueueFile::isElasticMq)
                .flatMap(file -> Stream.ofNullable(file.givenName()))
                .findFirst()
                .orElse(null);
        converted.keySet().forEach(file -> sources.add(Source.local(file, elasticMqName)));
        for (QueueFile file : files) {
            if (file.isElasticMq() && (!converted.isEmpty() || file.isMissingOptional())) {
                continue;
            }
            if (file.isMissingOptional()) {
                missing.add(file.name());
            } else {
                sources.add(Source.local(file.name(), file.givenName()));
                contents.addAll(file.read(problems));
            }
        }
        return of(sources, missing, contents, problems);
    }

    /** Gives the sources the names that are written in them. */
    static GivenFiles of(List<Source> sources, List<String> missing, List<Value> contents, Problems problems) {
        Map<String, Source> byName = new HashMap<>();
        List<Source> named = new ArrayList<>();
        for (Source given : sources) {
            Source source = contents.stream()
                    .filter(content -> content.location().file().equals(given.file()))
                    .flatMap(content -> Stream.ofNullable(content.at(Source.NAME_KEY)))
                    .findFirst()
                    .map(name -> named(given, name, problems))
                    .orElse(given);
            Source first = source.name() == null ? null : byName.putIfAbsent(source.name(), source);
            if (first != null) {
                problems.add(
                        Location.of(source.file()),
                        "the name " + source.name() + " already belongs to " + first.file()
                                + "; give each file its own");
            }
            named.add(source);
        }
        return new GivenFiles(named, missing, contents);
    }

    private static Source named(Source source, Value name, Problems problems) {
        String text = Value.text(name);
        if (source.name() != null && !source.name().equals(text)) {
            problems.add(name.location(), "the file has another name than " + source.name() + ", which it was given");
        }
        return text.matches(Source.NAME_PATTERN) ? source.named(text) : source; // its reader reports an invalid one
    }

    /**
     * Finds the source of a location's file. The stacks in a {@code cdk.out} directory have one, so that removing a
     * stack is an edit. A file that another includes has its own.
     */
    Function<String, Source> sourceFinder() {
        Map<String, Source> byPath = new HashMap<>();
        sources.forEach(source -> byPath.put(Source.absolute(source.file()), source));
        Map<String, Source> found = new HashMap<>();
        return name -> found.computeIfAbsent(name, file -> {
            String path = Source.absolute(file);
            return Optional.ofNullable(byPath.get(path))
                    .or(() -> Optional.ofNullable(new File(path).getParent()).map(byPath::get))
                    .orElseGet(() -> Source.local(path, nameOfIncluded(path)));
        });
    }

    /** Only ElasticMQ's file includes others. They cannot be given a name, so they derive one from its name. */
    private @Nullable String nameOfIncluded(String path) {
        return sources.stream()
                .filter(source -> source.name() != null && QueueFile.hasElasticMqSuffix(source.file()))
                .map(source -> source.name() + ":" + Strings.CS.removeStart(path, new File(source.path()).getParent()))
                .findFirst()
                .orElse(null);
    }

    /** The files, for a message. */
    String describe() {
        return sources.stream().map(Source::file).collect(Collectors.joining(", "));
    }
}
