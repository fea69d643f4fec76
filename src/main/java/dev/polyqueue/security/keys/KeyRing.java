package dev.polyqueue.security.keys;

import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.YamlFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.util.PatternMatchUtils;

/**
 * An API's current keys. They can change at any time.
 *
 * @param <S> the type of the secret or public key that verifies signatures
 */
public final class KeyRing<S> {

    /** The keys file value that replaces a list of keys to open an API to everyone. */
    static final String OPEN = "open";

    private final KeyFormat<S> format;
    private UnaryOperator<Key<S>> defaultAccount = UnaryOperator.identity();
    private Map<String, Key<S>> settings = Map.of();
    private volatile boolean required;
    private volatile Map<String, Key<S>> current = Map.of();

    public KeyRing(KeyFormat<S> format) {
        this.format = format;
    }

    /** Creates a fixed set of keys. */
    public KeyRing(KeyFormat<S> format, Map<String, Key<S>> keys) {
        this(format);
        use(keys);
    }

    /**
     * Whether requests must be signed with one of the keys. On a secured server they must, even if there is no key,
     * unless the keys file declares the API open.
     */
    public boolean areRequired() {
        return required;
    }

    /** The key with that ID, or null. */
    public @Nullable Key<S> find(String id) {
        return current.get(id);
    }

    /** Whether a text is the secret of any key. */
    public boolean hasSecret(String text) {
        return current.values().stream().anyMatch(key -> format.isSecret(key.secret(), text));
    }

    KeyFormat<S> format() {
        return format;
    }

    /** A summary for the log. */
    String summary() {
        return !required
                ? format.api() + " is open to everyone"
                : format.api() + " accepts " + current.size() + (current.size() == 1 ? " key" : " keys");
    }

    /**
     * @param secured whether requests must be signed even if the settings have no keys for this API
     * @throws InvalidSettingException if the settings of the API contain invalid keys
     */
    void readSettings(Environment environment, boolean secured) {
        defaultAccount = key -> key.account() != null ? key : key.withAccount(format.accountOf(key.id(), environment));
        use(format.inSettings(environment));
        required = secured || !settings.isEmpty();
    }

    /** Whether keys are required but there are none, so that nobody can use the API. */
    boolean admitsNobody() {
        return required && current.isEmpty();
    }

    /** The keys that have a limit on stored messages. */
    List<Key<S>> withLimitedMessages() {
        return current.values().stream()
                .filter(key -> key.quota().limitsMessages())
                .toList();
    }

    private void use(Map<String, Key<S>> keys) {
        Map<String, Key<S>> complete = new HashMap<>(keys);
        complete.replaceAll((_, key) -> defaultAccount.apply(key));
        settings = Map.copyOf(complete);
        current = settings;
        required = !settings.isEmpty();
    }

    /**
     * Activates this API's section of the keys file.
     *
     * @param secrets reads a secret from the named file
     */
    void read(Section file, UnaryOperator<String> secrets, Problems problems) {
        if (file.value(format.section()) instanceof Value.Scalar scalar
                && scalar.text().equals(OPEN)) {
            if (!settings.isEmpty()) {
                problems.add(
                        scalar.location(),
                        format.section() + " cannot be open because keys for it are configured in the settings");
            }
            required = !settings.isEmpty();
            current = settings;
            return;
        }
        Map<String, Key<S>> inFile =
                KeyEntry.listOf(format).read(file, current, entry -> readEntry(entry, secrets, problems), problems);
        Map<String, Key<S>> keys = new HashMap<>(settings);
        inFile.forEach((id, key) -> keys.put(id, defaultAccount.apply(key)));
        current = Map.copyOf(keys);
        required = true;
    }

    /** Refuses a key that is also in the settings, because removing it from the file would not revoke it. */
    private @Nullable Key<S> readEntry(Section entry, UnaryOperator<String> secrets, Problems problems) {
        Key<S> key = new KeyEntry<>(format, entry, secrets, problems).read();
        if (key != null && settings.containsKey(key.id())) {
            problems.add(
                    entry.location(KeyEntry.ID),
                    "the key " + key.id() + " is also in the settings, where it has all rights. Remove it from the"
                            + " settings and restart the server, or remove it from this file");
        }
        return key;
    }

    /** Removes the file's keys that it no longer names, and closes the API unless the file still opens it. */
    void applyRemovals(YamlFile file) {
        Set<String> named = file.textsOf(format.section(), KeyEntry.ID);
        Map<String, Key<S>> remaining = new HashMap<>(current);
        remaining.keySet().removeIf(id -> !named.contains(id) && !settings.containsKey(id));
        current = Map.copyOf(remaining);
        if (!file.textsOf(format.section()).contains(OPEN)) {
            required = true;
        }
    }

    /** An entry of the keys file. */
    private record KeyEntry<S>(KeyFormat<S> format, Section entry, UnaryOperator<String> secrets, Problems problems) {

        private static final String ID = "id";
        private static final String NAME = "name";
        private static final String ACCOUNT = "account";
        private static final String ACTIONS = "actions";
        private static final String QUEUES = "queues";
        private static final String REQUESTS = "requestsPerSecond";
        private static final String MESSAGES = "maxMessages";

        static EntryList listOf(KeyFormat<?> format) {
            List<String> names = new ArrayList<>(
                    List.of(ID, format.secretName(), secretFile(format), NAME, ACTIONS, QUEUES, REQUESTS, MESSAGES));
            if (format.accountRule() != null) {
                names.add(ACCOUNT);
            }
            return new EntryList(format.section(), "key", ID, names);
        }

        private static String secretFile(KeyFormat<?> format) {
            return format.secretName() + "File";
        }

        @Nullable
        Key<S> read() {
            String id = entry.requiredText(ID);
            S secret = secret(secretFile(format));
            String name = entry.text(NAME);
            String account = account();
            Rights rights = new Rights(actions(), patterns(QUEUES));
            Quota quota = new Quota(number(REQUESTS), number(MESSAGES));
            return id == null || secret == null
                    ? null
                    : new Key<>(id, secret, name == null ? id : name, account, rights, quota);
        }

        private @Nullable S secret(String secretFile) {
            boolean isFile = entry.value(secretFile) != null;
            if (isFile == (entry.value(format.secretName()) != null)) {
                problems.add(entry.location(), "a key requires either " + format.secretName() + " or " + secretFile);
                return null;
            }
            String name = isFile ? secretFile : format.secretName();
            String text = entry.text(name);
            return text == null
                    ? null
                    : problems.check(
                            entry.location(name),
                            InvalidSettingException.class,
                            () -> isFile
                                    ? format.secret("the content of " + text, secrets.apply(text))
                                    : format.secret(name, text));
        }

        private @Nullable String account() {
            String account = entry.text(ACCOUNT);
            if (account != null && !format.isAccount(account)) {
                problems.add(
                        entry.location(ACCOUNT),
                        "account must be " + format.accountRule()
                                + ". Put it in quotation marks if it starts with a zero");
                return null;
            }
            return account;
        }

        private List<String> actions() {
            List<String> patterns = patterns(ACTIONS);
            for (String pattern : patterns) {
                if (format.actions().stream()
                        .noneMatch(name -> PatternMatchUtils.simpleMatchIgnoreCase(pattern, name))) {
                    problems.add(
                            entry.location(ACTIONS),
                            "no " + format.api() + " action matches \"" + pattern + "\". Valid actions are "
                                    + String.join(", ", format.actions()));
                }
            }
            return patterns;
        }

        private @Nullable Integer number(String name) {
            String text = entry.text(name);
            if (text == null) {
                return null;
            }
            try {
                int value = Integer.parseInt(text);
                if (value > 0) {
                    return value;
                }
            } catch (NumberFormatException _) {
                // reported below
            }
            problems.add(entry.location(name), name + " must be a number from 1 to " + Integer.MAX_VALUE);
            return null;
        }

        /** Reads a list of patterns. An absent list matches everything. */
        private List<String> patterns(String name) {
            if (entry.value(name) == null) {
                return Rights.ALL.actions();
            }
            List<String> patterns = new ArrayList<>();
            for (Value item : entry.items(name)) {
                if (item instanceof Value.Scalar scalar && scalar.type() != Value.Type.NOTHING) {
                    patterns.add(scalar.text());
                } else {
                    problems.add(item.location(), name + " must be a list of strings, such as [\"orders-*\"]");
                }
            }
            return patterns;
        }
    }
}
