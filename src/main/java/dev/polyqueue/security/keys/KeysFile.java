package dev.polyqueue.security.keys;

import dev.polyqueue.platform.log.PrintableLog;
import dev.polyqueue.platform.settings.FileVersions;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.text.TextFile;
import dev.polyqueue.platform.text.TextFile.NotUnicodeException;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.YamlFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Loads the keys file, which lists API keys and users. It is read before anything starts, so that mistakes are reported
 * at once, and reloaded when it or a secret file changes. A mistake in a new version must not delay a revocation,
 * so removals apply whenever the YAML can be parsed.
 */
public final class KeysFile implements ApplicationContextInitializer<GenericApplicationContext> {

    private static final Logger log = LoggerFactory.getLogger("polyqueue");

    private static final String SETTING = "polyqueue.keys-file";

    private final List<KeyRing<?>> apis;
    private final UserDirectory users = new UserDirectory();
    private @Nullable String name;
    private FileVersions files = new FileVersions();

    /** @param formats the formats of the APIs that can have a section */
    public KeysFile(List<KeyFormat<?>> formats) {
        this.apis = formats.stream().<KeyRing<?>>map(KeyRing::new).toList();
    }

    /** @throws InvalidSettingException with all mistakes, one per line */
    @Override
    public void initialize(GenericApplicationContext context) {
        KeysSettings.refuseDefaultUser(context.getEnvironment());
        boolean secured = KeysSettings.isSecured(context.getEnvironment());
        apis.forEach(keys -> keys.readSettings(context.getEnvironment(), secured));
        name = KeysSettings.of(context.getEnvironment()).keysFile();
        if (name != null) {
            load(parse(name));
        } else if (secured) {
            logClosedApis("a keys file");
        }
        context.registerBean(UserDirectory.class, () -> users);
        apis.forEach(keys -> context.registerBean(keys.format().section() + "Keys", KeyRing.class, () -> keys));
        context.registerBean(KeysFile.class, () -> this);
    }

    /**
     * Checks a file as a start would.
     *
     * @throws InvalidSettingException with all mistakes, one per line
     */
    public void check(String file, Environment environment) {
        apis.forEach(keys -> keys.readSettings(environment, true));
        applyOrThrow(parse(file));
    }

    /** Whether a file has a keys file's form, which no queue file has: its sections are lists, or {@code open}. */
    public static boolean isOne(String file) {
        try {
            Value content = new YamlFile(file, new Problems(), true).read(TextFile.read(Path.of(file)));
            return Value.members(content).entrySet().stream()
                    .anyMatch(section -> section.getKey().equals(UserDirectory.SECTION)
                            || (Value.text(section.getValue()).equals(KeyRing.OPEN)
                                    && !section.getKey().equals("name"))
                            || (section.getValue() instanceof Value.Items keys
                                    && keys.values().stream().anyMatch(key -> key.at("id") != null)));
        } catch (IOException | InvalidPathException _) {
            return false;
        }
    }

    /** The keys of all APIs. */
    List<KeyRing<?>> apis() {
        return apis;
    }

    /** Reloads the file if it has changed. Called about once a second. */
    public void refresh() {
        if (name != null && files.haveChanged()) {
            String outcome = "Nothing in the keys file was applied, so keys and users removed from it still work";
            try {
                Parsed parsed = parse(name);
                outcome = "Keeping the previous version of the entries that cannot be read";
                load(parsed);
            } catch (InvalidSettingException mistakes) {
                log.error(PrintableLog.MULTILINE, "{}. {}. {}", outcome, summary(), mistakes.sentence());
            }
        }
    }

    private record Parsed(String file, Path path, YamlFile yaml, Value content, Problems problems) {}

    /** @throws InvalidSettingException if nothing in the file can be applied */
    private Parsed parse(String file) {
        Path path = path(file);
        files = new FileVersions();
        files.add(path);
        Problems problems = new Problems();
        YamlFile yaml = new YamlFile(file, problems, true);
        Value content = yaml.read(text(path, file));
        if (content == null) {
            problems.throwIfAny(SETTING, file);
            content = new Value.Entries(Location.of(file), List.of());
        }
        return new Parsed(file, path, yaml, content, problems);
    }

    /** @throws InvalidSettingException if there are mistakes, after applying what it can */
    private void load(Parsed parsed) {
        applyOrThrow(parsed);
        log.info("Read {}. {}", parsed.file(), summary());
        logClosedApis(parsed.file());
    }

    private void applyOrThrow(Parsed parsed) {
        Problems problems = parsed.problems();
        if (problems.count() == 0) {
            apply(parsed.content(), parsed.path(), problems);
        } else { // duplicate keys leave it open which entry a field belongs to
            apis.forEach(keys -> keys.applyRemovals(parsed.yaml()));
            users.applyRemovals(parsed.yaml());
        }
        problems.throwIfAny(SETTING, parsed.file());
    }

    private void apply(Value content, Path path, Problems problems) {
        List<String> sections = Stream.concat(
                        apis.stream().map(keys -> keys.format().section()), Stream.of(UserDirectory.SECTION))
                .toList();
        Section all = new Section(content, "the file", sections, problems);
        apis.forEach(keys -> keys.read(all, name -> secret(path, name), problems));
        users.read(all, problems);
    }

    private String summary() {
        return apis.stream().map(KeyRing::summary).collect(Collectors.joining(", ")) + ". Users: " + users.count();
    }

    private void logClosedApis(String file) {
        apis.stream()
                .filter(KeyRing::admitsNobody)
                .map(KeyRing::format)
                .forEach(format -> log.info(
                        "{} rejects all requests because it has no keys. To open it to everyone, add"
                                + " \"{}: {}\" to {}",
                        format.api(),
                        format.section(),
                        KeyRing.OPEN,
                        file));
    }

    private static Path path(String name) {
        try {
            return Path.of(name).toAbsolutePath();
        } catch (InvalidPathException _) {
            throw KeysSettings.invalidKeysFile("must be a file path, but is \"" + name + "\"");
        }
    }

    private static String text(Path path, String name) {
        try {
            return TextFile.read(path);
        } catch (NotUnicodeException _) {
            throw KeysSettings.invalidKeysFile("is " + name + ", which " + NotUnicodeException.REASON);
        } catch (AccessDeniedException _) {
            throw KeysSettings.invalidKeysFile("is " + name + ", which this server does not have permission to read");
        } catch (IOException _) {
            throw KeysSettings.invalidKeysFile("is " + name + ", but there is no such file"
                    + (Path.of(name).isAbsolute() ? "" : " in " + Path.of("").toAbsolutePath()));
        }
    }

    /**
     * Reads a secret file, such as a Docker or Kubernetes secret. Strips the line breaks that editors add, and the
     * space that {@code echo secret > file} adds on Windows.
     *
     * @throws InvalidSettingException if the file cannot be read
     */
    private String secret(Path path, String name) {
        try {
            Path secret = path.resolveSibling(name);
            files.add(secret);
            return StringUtils.strip(TextFile.read(secret), " \t\r\n\u00a0");
        } catch (NotUnicodeException notUnicode) {
            throw new InvalidSettingException(name + " " + NotUnicodeException.REASON, notUnicode);
        } catch (AccessDeniedException denied) {
            throw new InvalidSettingException("permission to read " + name + " denied", denied);
        } catch (IOException | InvalidPathException unreadable) {
            throw new InvalidSettingException("there is no readable file " + name, unreadable);
        }
    }
}
