package dev.polyqueue.platform;

import dev.polyqueue.engine.testtools.ServerState;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;
import org.springframework.stereotype.Component;

/**
 * Keeps the warnings about each account, which the test clients print. They cannot be taken from the log, because it
 * mixes all accounts and leaves out a warning that it has just had for another.
 */
@Component
public class AccountWarningLog implements ServerState {

    static final int MAX_ACCOUNTS = 200;
    static final int MAX_PER_ACCOUNT = 10;
    static final int MAX_LENGTH = 1_000;

    private static final String MORE = "Further warnings were omitted";
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    /** The account that was warned longest ago is first. */
    private final SequencedMap<String, Set<String>> byAccount = new LinkedHashMap<>();

    /** Adds a warning unless the account already has it. The text may quote a caller's input. */
    public void add(String account, String text) {
        String line = line(text);
        synchronized (this) {
            Set<String> earlier = byAccount.remove(account);
            Set<String> warnings = earlier == null ? new LinkedHashSet<>() : earlier;
            if (!warnings.contains(line)) {
                warnings.add(warnings.size() < MAX_PER_ACCOUNT ? line : MORE);
            }
            byAccount.put(account, warnings);
            if (byAccount.size() > MAX_ACCOUNTS) {
                byAccount.pollFirstEntry();
            }
        }
    }

    /** Shortens a warning, and makes it safe to print on one line. */
    public static String line(String text) {
        return UNPRINTABLE.matcher(StringUtils.abbreviate(text, MAX_LENGTH)).replaceAll("?");
    }

    /** Returns the warnings about these accounts, oldest first for each. */
    public synchronized List<String> of(Collection<String> accounts) {
        return accounts.stream()
                .flatMap(account -> byAccount.getOrDefault(account, Set.of()).stream())
                .toList();
    }

    public synchronized void remove(Collection<String> accounts) {
        accounts.forEach(byAccount::remove);
    }

    @Override
    public synchronized void clear() {
        byAccount.clear();
    }
}
