package dev.polyqueue.provisioning;

import dev.polyqueue.platform.text.TextFile;
import dev.polyqueue.platform.text.TextFile.NotUnicodeException;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.YamlFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * A queue file, as named in the setting {@code polyqueue.queues}.
 *
 * @param name the path as the user gave it
 * @param optional whether the file may be missing
 * @param givenName from {@code name=path}, for a template, which cannot say its own name
 */
public record QueueFile(
        String name, Path path, boolean optional, @Nullable String givenName) {

    private static final String OPTIONAL = "optional:";
    private static final String ELASTICMQ = ".conf";
    private static final Pattern NAMED = Pattern.compile("(?s)(" + Source.NAME_PATTERN + ")=(.+)");

    /** @throws dev.polyqueue.platform.settings.InvalidSettingException if the setting is not a valid path */
    public static QueueFile of(String setting) {
        String text = setting.strip();
        boolean optional = text.startsWith(OPTIONAL);
        String name = optional ? text.substring(OPTIONAL.length()).strip() : text;
        try {
            if (!name.isEmpty()) {
                Matcher named = NAMED.matcher(name);
                return named.matches() && !Files.exists(Path.of(name))
                        ? of(named.group(2), optional, named.group(1))
                        : of(name, optional, null);
            }
        } catch (InvalidPathException _) {
            // rejected below
        }
        throw QueueFileSettings.invalid(
                "must be a file path or a comma-separated list of paths, but is \"" + setting + "\"");
    }

    private static QueueFile of(String name, boolean optional, @Nullable String givenName) {
        // Compose normalizes the path at which it mounts the file, so "a/../b" has no directory "a"
        Path path = Path.of(name);
        return new QueueFile(name, Files.exists(path) ? path : path.normalize(), optional, givenName);
    }

    /** The files of the setting {@code polyqueue.queues}. */
    public static List<QueueFile> allOf(Environment environment) {
        return QueueFileSettings.of(environment).queues().stream()
                .map(QueueFile::of)
                .toList();
    }

    /** Like {@link #allOf}, for a value of the setting that belongs to a process in another working directory. */
    static List<QueueFile> allIn(Path directory, String setting) {
        return new QueueFileSettings(List.of(setting.split(",", -1)))
                .queues().stream()
                        .map(QueueFile::of)
                        .map(file -> file.resolvedIn(directory))
                        .toList();
    }

    private QueueFile resolvedIn(Path directory) {
        return new QueueFile(directory.resolve(path).toString(), directory.resolve(path), optional, givenName);
    }

    public boolean isMissingOptional() {
        return optional && !Files.exists(path);
    }

    /** Whether this is an ElasticMQ configuration file rather than YAML. */
    public boolean isElasticMq() {
        return hasElasticMqSuffix(name);
    }

    static boolean hasElasticMqSuffix(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(ELASTICMQ);
    }

    /** @throws dev.polyqueue.platform.settings.InvalidSettingException if the file is missing or a directory */
    public void checkExists() {
        if (!Files.isRegularFile(path)) {
            throw Files.exists(path)
                    ? QueueFileSettings.invalid("must list files, but " + name + " is a directory")
                    : QueueFileSettings.invalid("lists " + name + ", but there is no such file" + searchedIn()
                            + ". If the file is optional, put optional: before its name");
        }
    }

    /** Says why a file that is named on the command line cannot be opened; empty if it can. */
    public static Optional<String> problemWithArgument(String argument) {
        QueueFile file = of(argument);
        if (file.isMissingOptional()) {
            return Optional.empty();
        }
        if (!Files.exists(file.path)) {
            return Optional.of(file.name + ": there is no such file" + file.searchedIn()
                    + (file.name.contains(",") ? ". Separate files with spaces, not commas" : ""));
        }
        if (!Files.isReadable(file.path)) {
            return Optional.of(file.name + ": permission denied");
        }
        return Files.isDirectory(file.path) && !Files.isRegularFile(file.path.resolve(CdkManifest.FILE))
                ? Optional.of(file.name + ": this is a directory. Name the files in it")
                : Optional.empty();
    }

    private String searchedIn() {
        return path.isAbsolute() ? "" : " in " + Path.of("").toAbsolutePath();
    }

    /**
     * Reads the file as YAML, or the manifest and stacks of a {@code cdk.out} directory. Leaves out a file that has no
     * readable content.
     *
     * @throws dev.polyqueue.platform.settings.InvalidSettingException if a file is missing or cannot be opened
     */
    List<Value> read(Problems problems) {
        return parts(problems)
                .flatMap(part -> Stream.ofNullable(part.parse(problems)))
                .toList();
    }

    /** Like {@link #read}, but returns the texts, for a running server to parse. */
    public List<Upload.File> texts(Problems problems) {
        return parts(problems)
                .flatMap(part -> Stream.ofNullable(part.text(problems))
                        .map(text -> new Upload.File(CdkManifest.normalize(part.name), text)))
                .toList();
    }

    private Stream<QueueFile> parts(Problems problems) {
        QueueFile manifest = child(CdkManifest.FILE);
        if (!Files.isRegularFile(manifest.path)) {
            return Stream.of(this);
        }
        return Stream.ofNullable(manifest.parse(problems))
                .flatMap(parsed -> Stream.concat(
                        Stream.of(manifest),
                        new CdkManifest(parsed).stacks().map(stack -> child(stack.templateFile()))));
    }

    private QueueFile child(String file) {
        return new QueueFile(Path.of(name).resolve(file).toString(), path.resolve(file), false, givenName);
    }

    private @Nullable Value parse(Problems problems) {
        String text = text(problems);
        return text == null ? null : new YamlFile(name, problems).read(text);
    }

    private @Nullable String text(Problems problems) {
        checkExists();
        try {
            return TextFile.read(path);
        } catch (NotUnicodeException _) {
            problems.add(Location.of(name), "the file " + NotUnicodeException.REASON);
            return null;
        } catch (IOException e) {
            throw QueueFileSettings.invalid("lists " + name + ", which cannot be read: "
                    + (e instanceof AccessDeniedException ? "permission denied" : e.getMessage()));
        }
    }
}
