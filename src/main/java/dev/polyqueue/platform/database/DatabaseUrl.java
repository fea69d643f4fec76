package dev.polyqueue.platform.database;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.springframework.util.StringUtils;

/** Converts {@code POLYQUEUE_DATABASE_URL}, which is a JDBC URL or a libpq connection URI, for the JDBC driver. */
final class DatabaseUrl {

    static final String JDBC = "jdbc:postgresql:";

    private static final Pattern FORM = Pattern.compile("(?:" + JDBC + "//|postgres(?:ql)?://(?:(?<login>[^@/]*)@)?)"
            + "(?<hosts>[^/?#@\\s]*)(?:/(?<name>[^/?#\\s]*))?(?:\\?(?<query>[^#\\s]*))?");

    private static final Pattern HOST = Pattern.compile("([A-Za-z0-9._%-]+|\\[[0-9A-Fa-f:.%]+])(:\\d{1,5})?");
    private static final Pattern PORT = Pattern.compile(":(?=[^:\\]]*$)");

    /** In libpq, a host that starts with a slash is a socket's directory, and one with an @ is an abstract socket. */
    private static final Pattern SOCKET = Pattern.compile("(?i)/|@|%2F|%40");

    private static final Pattern SECRET_PARAMETER =
            Pattern.compile("(?i)((?:^|[?&;\\s])\\w*(?:pas|pwd|secret|_key)\\w*\\s*=)[^&]*");

    private static final String ESCAPE = "Special characters must be escaped, for example @ as %40.";
    private static final String NO_SOCKETS = "Unix sockets are not supported. Use a host name and a TCP port.";

    private DatabaseUrl() {}

    /**
     * @param user overrides the one before the URI's host, unless empty
     * @param password overrides the one before the URI's host, unless empty
     * @throws DatabaseSetupException if the URL has neither form, lacks a host or a database name, or has a parameter
     *     that the driver would ignore
     */
    static Database parse(String given, @Nullable String user, @Nullable String password) {
        String url = given.strip();
        boolean uri = !url.startsWith(JDBC);
        if (uri && !url.matches("(?s)postgres(ql)?://.*")) {
            throw invalid(url, "Polyqueue supports only PostgreSQL.");
        }
        // Only the driver reads a plus sign as a space
        Matcher parts = FORM.matcher(uri ? url.replace("+", "%2B") : url);
        if (!parts.matches()) {
            throw invalid(url, ESCAPE);
        }
        UrlParameters parameters = new UrlParameters(parts.group("query"));
        String hosts = hosts(url, parts.group("hosts"), parameters.remove("host"), parameters.remove("port"));
        String name = firstGiven(parameters.remove("dbname"), parts.group("name"));
        if (name == null) {
            throw invalid(url, "The database name is missing.");
        }
        String jdbcUrl = JDBC + "//" + hosts + "/" + name + parameters.forDriver(uri);
        if (Driver.parseURL(jdbcUrl, null) == null) {
            throw invalid(url, parameters.has("service") ? "Check that the service is defined." : ESCAPE);
        }
        String[] login = parts.group("login") == null
                ? new String[0]
                : parts.group("login").split(":", 2);
        return new Database(
                jdbcUrl,
                firstGiven(user, login.length > 0 ? decode(login[0]) : null),
                firstGiven(password, login.length > 1 ? decode(login[1]) : null));
    }

    /** Lists the hosts with their ports. As in libpq, the parameters {@code host} and {@code port} take precedence. */
    private static String hosts(String url, String authority, @Nullable String host, @Nullable String port) {
        List<String> names = new ArrayList<>();
        List<String> ports = new ArrayList<>();
        for (String address : authority.split(",", -1)) {
            String[] nameAndPort = PORT.split(address, 2);
            names.add(nameAndPort[0]);
            ports.add(nameAndPort.length > 1 ? nameAndPort[1] : "");
        }
        if (host != null) {
            names = Stream.of(decode(host).split(",", -1))
                    .map(name -> name.matches("[0-9A-Fa-f]*:.*:.*") ? "[" + name + "]" : name)
                    .toList();
        }
        if (port != null) {
            ports = List.of(decode(port).split(",", -1));
        }
        if (names.stream().anyMatch(name -> SOCKET.matcher(name).lookingAt())) {
            throw new DatabaseSetupException("The host in POLYQUEUE_DATABASE_URL is a socket. " + NO_SOCKETS);
        }
        if (names.contains("")) {
            throw invalid(url, "The host is missing, and " + NO_SOCKETS);
        }
        if (ports.size() != 1 && ports.size() != names.size()) {
            throw invalid(url, "Give either one port, or one port for each host.");
        }
        List<String> addresses = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            String number = ports.get(ports.size() == 1 ? 0 : i);
            addresses.add(number.isEmpty() ? names.get(i) : names.get(i) + ":" + number);
        }
        if (!addresses.stream().allMatch(DatabaseUrl::isAddress)) {
            throw invalid(url, "A host or port is invalid. " + ESCAPE);
        }
        return String.join(",", addresses);
    }

    /** Whether the text is a host with an optional port. */
    static boolean isAddress(String text) {
        return HOST.matcher(text).matches() && Driver.parseURL(JDBC + "//" + text + "/", null) != null;
    }

    /** Masks everything that may be part of a secret, even if that hides more of the URL. */
    static String withoutSecrets(String url) {
        return SECRET_PARAMETER.matcher(url).replaceAll("$1…").replaceFirst("^(.*?//)?.*@", "$1…@");
    }

    static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw new DatabaseSetupException("POLYQUEUE_DATABASE_URL is not properly escaped. Write % as %25.");
        }
    }

    private static @Nullable String firstGiven(@Nullable String one, @Nullable String other) {
        return Stream.of(one, other).filter(StringUtils::hasLength).findFirst().orElse(null);
    }

    private static DatabaseSetupException invalid(String url, String reason) {
        return new DatabaseSetupException("POLYQUEUE_DATABASE_URL must be a URL such as"
                + " jdbc:postgresql://host:5432/name or postgres://user:password@host:5432/name, but is "
                + withoutSecrets(url) + ". " + reason);
    }
}
