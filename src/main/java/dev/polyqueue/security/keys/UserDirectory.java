package dev.polyqueue.security.keys;

import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.YamlFile;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The users in the keys file. They can change at any time. */
public final class UserDirectory {

    static final String SECTION = "users";

    private static final String NAME = "name";
    private static final String PASSWORD_HASH = "passwordHash";
    private static final String ROLE = "role";
    private static final EntryList LIST = new EntryList(SECTION, "user", NAME, List.of(NAME, PASSWORD_HASH, ROLE));

    /** Excludes colons and spaces, which end the name in HTTP Basic and in the audit log. */
    private static final Pattern VALID_NAME = Pattern.compile("[\\p{L}\\p{N}._@+-]{1,128}");

    /** Limits the cost to 14, at which a check takes about a second. Each step doubles the time. */
    private static final Pattern BCRYPT = Pattern.compile("\\$2[aby]\\$(0[4-9]|1[0-4])\\$[./A-Za-z0-9]{53}");

    private volatile Map<String, UserEntry> current = Map.of();

    public Optional<UserEntry> find(String name) {
        return Optional.ofNullable(current.get(name));
    }

    public int count() {
        return current.size();
    }

    /** Reads the users from the keys file, and activates them. */
    void read(Section file, Problems problems) {
        current = Map.copyOf(LIST.read(file, current, entry -> user(entry, problems), problems));
    }

    /** Removes the users that the file no longer names. */
    void applyRemovals(YamlFile file) {
        Map<String, UserEntry> remaining = new HashMap<>(current);
        remaining.keySet().retainAll(file.textsOf(SECTION, NAME));
        current = Map.copyOf(remaining);
    }

    private static @Nullable UserEntry user(Section entry, Problems problems) {
        String name = entry.requiredText(NAME);
        if (name != null && !VALID_NAME.matcher(name).matches()) {
            problems.add(
                    entry.location(NAME),
                    Normalizer.isNormalized(name, Normalizer.Form.NFC)
                            ? "name must be at most 128 letters, digits and the characters ._@+-"
                            : "name has an accent that is a separate character; type the name again, or convert"
                                    + " it to Unicode NFC");
        }
        String hash = entry.requiredText(PASSWORD_HASH);
        if (hash != null && !BCRYPT.matcher(hash).matches()) {
            problems.add(
                    entry.location(PASSWORD_HASH),
                    "passwordHash must be a bcrypt hash with a cost of at most 14. Run \"htpasswd -nBC 10 name\""
                            + " and use the part after the colon");
        }
        String roleName = entry.requiredText(ROLE);
        Role role = Stream.of(Role.values())
                .filter(each -> each.toString().equals(roleName))
                .findFirst()
                .orElse(null);
        if (roleName != null && role == null) {
            problems.add(entry.location(ROLE), "role must be viewer or operator");
        }
        return name == null || hash == null || role == null ? null : new UserEntry(name, hash, role);
    }
}
