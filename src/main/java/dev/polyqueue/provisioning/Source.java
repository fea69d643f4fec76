package dev.polyqueue.provisioning;

import java.io.File;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * A file or {@code cdk.out} directory that has one record.
 *
 * @param file as the user gave it
 * @param name null if it has none
 * @param path where it lies, as a record has it
 * @param relativePath what leads there from the working directory; null if it was given by its absolute path
 */
record Source(
        String file,
        @Nullable String name,
        String path,
        @Nullable String relativePath) {

    static final String NAME_KEY = "name";
    static final String NAME_PATTERN = "[A-Za-z0-9][A-Za-z0-9._-]{0,127}";
    static final String NAME_RULE = "consist of at most 128 letters, digits, dots, hyphens and underscores";

    /** A file on this machine. */
    static Source local(String file, @Nullable String name) {
        return new Source(file, name, absolute(file), new File(file).isAbsolute() ? null : clean(file));
    }

    /**
     * Does not follow links, whose targets change with each release in Kubernetes and elsewhere. A {@code Path} would
     * not do, because the name of ElasticMQ's configuration can be a list of files.
     */
    static String absolute(String file) {
        return new File(clean(new File(file).getAbsolutePath())).getPath();
    }

    static String clean(String file) {
        return StringUtils.trimTrailingCharacter(StringUtils.cleanPath(file), '/');
    }

    /** Whether a path's last parts are those of another. */
    static boolean endsWith(String path, String end) {
        return ("/" + clean(path)).endsWith("/" + clean(end));
    }

    Source named(String given) {
        return new Source(file, given, path, relativePath);
    }
}
