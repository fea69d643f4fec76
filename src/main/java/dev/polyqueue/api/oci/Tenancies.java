package dev.polyqueue.api.oci;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Maps tenancies to accounts. Queues of different accounts can have the same OCID, so callers see only their own. */
public final class Tenancies {

    /** The account of tenancies that select none, and of all callers if keys are configured. */
    public static final String DEFAULT_ACCOUNT = "oc1";

    private static final String PREFIX = "ocid1.tenancy.oc1..";
    private static final Pattern WITH_ACCOUNT = Pattern.compile(Pattern.quote(PREFIX) + "([0-9]{12})");

    private Tenancies() {}

    /** The 12 digits of {@code ocid1.tenancy.oc1..<digits>}, or else the default account. */
    public static String accountOf(String tenancy) {
        Matcher account = WITH_ACCOUNT.matcher(tenancy);
        return account.matches() ? account.group(1) : DEFAULT_ACCOUNT;
    }

    /** Whether the text is an account that some tenancy selects. */
    public static boolean isAccount(String account) {
        return accountOf(named(account)).equals(account);
    }

    /** Builds a tenancy OCID from a name. A name of 12 digits selects that account. */
    public static String named(String name) {
        return PREFIX + name;
    }
}
