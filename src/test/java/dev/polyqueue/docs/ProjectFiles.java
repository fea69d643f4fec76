package dev.polyqueue.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the project's own text files without Git, which a source archive lacks. */
final class ProjectFiles {

    private static final Pattern TOP_DIRECTORY =
            Pattern.compile("\\.ci|\\.github|bench|clients|db|docker|docs|examples|openapi|scripts|spec|src");

    /** What builds and package managers leave in the directories above. */
    private static final Pattern FOREIGN_DIRECTORY =
            Pattern.compile("\\..*|target|build|node_modules|venv|polyqueue-data");

    private static final Pattern TEXT_FILE =
            Pattern.compile("[^.]+|.+\\.(md|java|[cm]?js|ts|py|go|sh|sql|ya?ml|json|xml|toml|txt|html|properties|tf)");

    private ProjectFiles() {}

    static List<Path> all() throws IOException {
        return in(Path.of(""));
    }

    static List<Path> pages() throws IOException {
        return all().stream().filter(file -> file.toString().endsWith(".md")).toList();
    }

    private static List<Path> in(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.sorted().toList()) {
                if (Files.isDirectory(entry)) {
                    files.addAll(isOurs(entry) ? in(entry) : List.of());
                } else if (matches(TEXT_FILE, entry)) {
                    files.add(entry);
                }
            }
        }
        return files;
    }

    private static boolean isOurs(Path directory) {
        return directory.getParent() == null
                ? matches(TOP_DIRECTORY, directory)
                : !matches(FOREIGN_DIRECTORY, directory);
    }

    private static boolean matches(Pattern name, Path path) {
        return name.matcher(path.getFileName().toString()).matches();
    }
}
