package dev.polyqueue.provisioning;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The queue files and templates that a test or a command has sent.
 *
 * @param parameters values for the templates' parameters
 */
public record Upload(List<File> files, Map<String, String> parameters) {

    /** The name of a file that was sent without one. */
    public static final String UNNAMED = "queues";

    /**
     * One of the files.
     *
     * @param name what error messages call it. It is never opened
     */
    public record File(String name, String text) {}

    /** A file that is given twice counts once. */
    public Upload {
        files = files.stream().distinct().toList();
    }

    /** Files without names or parameters. */
    public static Upload of(String... texts) {
        return new Upload(Stream.of(texts).map(text -> new File(UNNAMED, text)).toList(), Map.of());
    }

    /** The text of the file with this name. */
    public String textOf(String name) {
        return files.stream().filter(file -> file.name.equals(name)).findFirst().orElseThrow().text;
    }

    /** The files' names, for a message. */
    public String names() {
        return files.stream().map(File::name).collect(Collectors.joining(", "));
    }
}
