package dev.polyqueue.platform.http;

import dev.polyqueue.platform.settings.InvalidSettingException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The host names by which the server may be reached. The list prevents DNS rebinding, in which an attacker points their
 * own domain at the server so that their web page counts as same-origin. It allows IP addresses, names that no attacker
 * can own, and the names in the settings.
 */
final class AllowedHosts {

    /** The longest name in DNS. A far longer one could overflow the stack in a pattern. */
    private static final int MAX_LENGTH = 253;

    private static final String ANY = "*";
    private static final String SUBDOMAINS = "*.";
    private static final Pattern ENTRY = Pattern.compile("\\*|(\\*\\.)?[a-z0-9_-]+(\\.[a-z0-9_-]+)*");
    private static final Pattern ADDRESS = Pattern.compile("\\[.*]|[0-9.]+");

    /** The domains of local networks and clusters, and of tests, which DNS will never delegate. */
    private static final Pattern LOCAL =
            Pattern.compile("[^.]*|.*\\.(localhost|localdomain|local|internal|svc|test|home\\.arpa)");

    /**
     * The short forms {@code container.network} of Docker and {@code service.namespace} of Kubernetes, where they
     * cannot be public names. No top-level domain has an underscore, but a namespace such as {@code dev} may well be
     * one.
     */
    private static final Pattern CONTAINER = Pattern.compile(".*_[^.]*|.*\\.default|localstack\\.localstack");

    private static final String AWS_REGION = "[a-z]+(-[a-z]+)+-\\d+";
    private static final String REGION = "[a-z]{2}-[a-z0-9-]+";

    /** The clouds' queue endpoints and LocalStack's names. Other names in the clouds' domains belong to customers. */
    private static final Pattern SERVICES = Pattern.compile(String.join(
            "|",
            "(sqs|sns|sts)(-fips)?\\." + AWS_REGION + "\\.(amazonaws\\.(com|com\\.cn|eu)|api\\.aws)",
            "(" + AWS_REGION + "\\.)?queue\\.amazonaws\\.com(\\.cn)?",
            "sts\\.amazonaws\\.com",
            "(cell-\\d+\\.queue\\.)?messaging\\." + REGION + "\\.oci\\.oraclecloud\\.com",
            "([a-z0-9_-]+\\.mns|mns-open)\\." + REGION + "\\.aliyuncs\\.com",
            REGION + "\\.mns\\.aliyuncs\\.com",
            "(.+\\.)?localhost\\.localstack\\.cloud"));

    private static final Pattern SQS_SUBDOMAIN = Pattern.compile("sqs\\." + AWS_REGION + "\\.(?<domain>.+)");

    private final List<String> names;
    private final @Nullable String sqsDomain;
    private final CompletableFuture<Set<String>> ownNames = new CompletableFuture<>();

    /**
     * @param names host names, {@code *.example.com} for all subdomains, or {@code *} for all
     * @param sqsDomain the configured host that follows {@code sqs.<region>.} in queue URLs, if they have that style
     */
    AllowedHosts(List<String> names, @Nullable String sqsDomain) {
        this.sqsDomain = sqsDomain;
        this.names = names.stream().map(AllowedHosts::checked).toList();
        Thread.ofPlatform().name("own-names").daemon().start(() -> ownNames.complete(findOwnNames()));
    }

    private static String checked(String name) {
        String lower = name.strip().toLowerCase(Locale.ROOT);
        if (!ENTRY.matcher(lower).matches()) {
            throw new InvalidSettingException(
                    "polyqueue.allowed-hosts must contain host names such as queues.example or *.example.com, without"
                            + " a port, but contains \"" + name + "\"");
        }
        return lower;
    }

    /** Asks DNS, which can take seconds. */
    private static Set<String> findOwnNames() {
        try {
            InetAddress self = InetAddress.getLocalHost();
            return Set.copyOf(List.of(lower(self.getHostName()), lower(self.getCanonicalHostName())));
        } catch (UnknownHostException _) {
            return Set.of();
        }
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** @param authority the header {@code Host}, with or without a port; null if there is none */
    boolean allow(@Nullable String authority) {
        return allow(authority, false);
    }

    /** Also allows queue URLs under a base host without a dot, which may be a top-level domain such as {@code app}. */
    boolean allowForProgram(@Nullable String authority) {
        return allow(authority, true);
    }

    private boolean allow(@Nullable String authority, boolean program) {
        if (authority == null) {
            return true;
        }
        int port = authority.lastIndexOf(':');
        String host = lower(port > authority.lastIndexOf(']') ? authority.substring(0, port) : authority);
        String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        return name.length() <= MAX_LENGTH && (isAllowed(name) || isInSqsDomain(name, program));
    }

    private boolean isAllowed(String name) {
        return ADDRESS.matcher(name).matches()
                || LOCAL.matcher(name).matches()
                || CONTAINER.matcher(name).matches()
                || SERVICES.matcher(name).matches()
                || names.stream().anyMatch(allowed -> matches(allowed, name))
                || ownNames.getNow(Set.of()).contains(name);
    }

    private boolean isInSqsDomain(String name, boolean program) {
        Matcher subdomain = SQS_SUBDOMAIN.matcher(name);
        return subdomain.matches()
                && subdomain.group("domain").equalsIgnoreCase(sqsDomain)
                && (program || subdomain.group("domain").contains("."));
    }

    private static boolean matches(String allowed, String name) {
        return allowed.equals(ANY)
                || (allowed.startsWith(SUBDOMAINS) ? name.endsWith(allowed.substring(1)) : name.equals(allowed));
    }
}
