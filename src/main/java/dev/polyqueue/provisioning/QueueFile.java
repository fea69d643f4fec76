package dev.polyqueue.provisioning;

import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.YamlFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A file that declares queues.
 *
 * @param name the path as the user gave it
 * @param optional whether the file may be missing
 */
record QueueFile(String name, Path path, boolean optional) {

    private static final String OPTIONAL = "optional:";
    private static final String ELASTICMQ = ".conf";

    /** @throws dev.polyqueue.platform.settings.BadSetting if the setting is not a valid path */
    static QueueFile of(String setting) {
        String text = setting.strip();
        boolean optional = text.startsWith(OPTIONAL);
        String name = optional ? text.substring(OPTIONAL.length()).strip() : text;
        try {
            if (!name.isEmpty()) {
                return new QueueFile(name, Path.of(name), optional);
            }
        } catch (InvalidPathException notAPath) {
            // rejected below
        }
        throw QueueFileSettings.bad(
                "must be the path of a file, or several separated by commas, but is \"" + setting + "\"");
    }

    /** Whether to read the file: false only for an optional file that is missing. */
    boolean isWanted() {
        return !optional || Files.exists(path);
    }

    /**
     * Reads the file: as ElasticMQ's configuration if its name ends with {@code .conf}, otherwise as YAML. Returns null if
     * the file has no readable content.
     *
     * @param notice receives lines about ignored parts of the file
     * @param settings receives the server settings that the file implies
     * @throws dev.polyqueue.platform.settings.BadSetting if the file is missing or cannot be opened
     */
    @Nullable
    Value read(Problems problems, Consumer<String> notice, Map<String, Object> settings) {
        if (!Files.isRegularFile(path)) {
            throw Files.exists(path)
                    ? QueueFileSettings.bad("must contain files, but " + name + " is a directory")
                    : QueueFileSettings.bad("contains " + name + ", but there is no such file"
                            + (path.isAbsolute() ? "" : " in " + Path.of("").toAbsolutePath())
                            + ". If the file is optional, put optional: before its name");
        }
        try {
            String text = Files.readString(path, StandardCharsets.UTF_8);
            return name.endsWith(ELASTICMQ)
                    ? new ElasticMqFile(name, path, problems, notice, settings).read()
                    : new YamlFile(name, problems).read(text);
        } catch (StackOverflowError deep) {
            problems.add(Location.of(name), "the file is nested too deeply to be read");
            return null;
        } catch (CharacterCodingException notUtf8) {
            problems.add(Location.of(name), "the file is not in UTF-8");
            return null;
        } catch (IOException e) {
            throw QueueFileSettings.bad("contains " + name + ", which cannot be read: "
                    + (e instanceof AccessDeniedException ? "permission denied" : e.getMessage()));
        }
    }
}
