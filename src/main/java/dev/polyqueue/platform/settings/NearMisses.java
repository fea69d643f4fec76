package dev.polyqueue.platform.settings;

import dev.polyqueue.platform.spelling.Spelling;
import java.util.List;
import java.util.regex.Pattern;

/** Decides whether an unknown environment variable is a misspelled setting. All names are in upper case. */
final class NearMisses {

    private static final String PREFIX = "POLYQUEUE";

    /**
     * Matches names that look like access restrictions. Ignoring one would leave the server open while its operator
     * believes it is protected.
     */
    private static final Pattern SECURITY = Pattern.compile(PREFIX + "_(((AWS|SQS|SNS|OCI|MNS)_)?KEY.*"
            + "|(TLS|SSL|OIDC|OAUTH2?|AUTH|AUTHENTICATION|LOGINS?|USERS|CONSOLE_PASSWORD|CONSOLE_USER)(_.*)?)");

    /** Words that choose how strict the server is. Ignoring a name with one could let a test pass that should fail. */
    private static final List<String> STRICTNESS = List.of("_STRICT", "_ENFORCE", "_LENIENT");

    /** Words that people add to a name to turn something on or off, as in {@code POLYQUEUE_CONSOLE_ENABLED}. */
    private static final Pattern SWITCH = Pattern.compile("_(ENABLED?|DISABLED?|REQUIRED?|NO|MODE|READ_?ONLY)(?=_|$)");

    private NearMisses() {}

    /** Whether the variable looks like an access restriction, even if it resembles no setting. */
    static boolean isAboutSecurity(String variable) {
        return SECURITY.matcher(withoutSwitches(variable)).matches();
    }

    /** @param setting the environment variable name of an existing setting */
    static boolean isNear(String variable, String setting) {
        String given = variable.replace("_", "");
        String meant = setting.replace("_", "").substring(PREFIX.length());
        if (variable.startsWith(PREFIX + "_")) {
            return Spelling.isAlike(given.substring(PREFIX.length()), meant)
                    || hasOnlyWordsOf(variable, setting)
                    || STRICTNESS.stream().anyMatch(word -> variable.contains(word) && setting.contains(word))
                    || withoutSwitches(variable).equals(setting);
        }
        return given.endsWith(meant) && Spelling.isAlike(given, PREFIX + meant);
    }

    private static String withoutSwitches(String variable) {
        return SWITCH.matcher(variable).replaceAll("");
    }

    /**
     * Detects missing words, as in {@code POLYQUEUE_CORS_ORIGINS}. At least two words must follow the prefix, because
     * one is too ambiguous.
     */
    private static boolean hasOnlyWordsOf(String variable, String setting) {
        List<String> words = List.of(variable.split("_"));
        return words.size() > 2 && List.of(setting.split("_")).containsAll(words);
    }
}
