package dev.polyqueue.platform.settings;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Decides whether an unknown environment variable is a failed attempt at a setting. All names are in upper case. */
final class NearMisses {

    private static final String PREFIX = "POLYQUEUE";

    /** What restricts access. A server that ignored it would be open, although its operator believes it is not. */
    private static final Pattern SECURITY = Pattern.compile(PREFIX + "_(((SQS|OCI|MNS)_)?KEY.*"
            + "|(TLS|SSL|OIDC|OAUTH2?|AUTH|AUTHENTICATION|LOGINS?|USERS|CONSOLE_PASSWORD|CONSOLE_USER)(_.*)?)");

    /** Words that people add to a name to turn something on or off, as in {@code POLYQUEUE_CONSOLE_ENABLED}. */
    private static final Pattern SWITCH = Pattern.compile("_(ENABLED?|DISABLED?|REQUIRED?|NO|MODE|READ_?ONLY)(?=_|$)");

    private NearMisses() {}

    /** Whether the variable is about access, however far it is from any setting. */
    static boolean isAboutSecurity(String variable) {
        return SECURITY.matcher(withoutSwitches(variable)).matches();
    }

    /** @param setting the variable of a setting */
    static boolean isNear(String variable, String setting) {
        String given = variable.replace("_", "");
        String meant = setting.replace("_", "").substring(PREFIX.length());
        if (variable.startsWith(PREFIX + "_")) {
            return isMisspelled(given.substring(PREFIX.length()), meant)
                    || hasOnlyWordsOf(variable, setting)
                    || withoutSwitches(variable).equals(setting);
        }
        return given.endsWith(meant) && distance(given.substring(0, given.length() - meant.length()), PREFIX) <= 2;
    }

    private static String withoutSwitches(String variable) {
        return SWITCH.matcher(variable).replaceAll("");
    }

    /** One mistake for every five letters, but at least one, or two letters that are swapped. */
    private static boolean isMisspelled(String given, String meant) {
        int distance = distance(given, meant);
        return distance <= Math.max(1, meant.length() / 5)
                || distance == 2
                        && Arrays.equals(
                                given.chars().sorted().toArray(),
                                meant.chars().sorted().toArray());
    }

    private static int distance(String one, String other) {
        return LevenshteinDistance.getDefaultInstance().apply(one, other);
    }

    /** As {@code POLYQUEUE_CORS_ORIGINS}, which lacks its API. One word after the prefix says too little. */
    private static boolean hasOnlyWordsOf(String variable, String setting) {
        List<String> words = List.of(variable.split("_"));
        return words.size() > 2 && List.of(setting.split("_")).containsAll(words);
    }
}
