package dev.polyqueue.platform.database;

import static java.util.Map.entry;

import dev.polyqueue.platform.spelling.Spelling;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGProperty;
import org.postgresql.ssl.DefaultJavaSSLFactory;
import org.springframework.util.StringUtils;

/**
 * The parameters of a database URL. The JDBC driver silently ignores those that it does not know, so this class
 * translates libpq's parameters where the driver has an equivalent, and refuses all others.
 *
 * <p>Values stay URL-encoded. Error messages never quote them, because they may be secret.
 *
 * @see <a href="https://www.postgresql.org/docs/current/libpq-connect.html#LIBPQ-PARAMKEYWORDS">libpq's parameters</a>
 */
final class UrlParameters {

    /** The driver's equivalents of libpq's parameters. Those with the same name in both need no entry. */
    private static final Map<String, PGProperty> EQUIVALENTS = Map.ofEntries(
            entry("application_name", PGProperty.APPLICATION_NAME),
            entry("channel_binding", PGProperty.CHANNEL_BINDING),
            entry("connect_timeout", PGProperty.CONNECT_TIMEOUT),
            entry("gssencmode", PGProperty.GSS_ENC_MODE),
            entry("keepalives", PGProperty.TCP_KEEP_ALIVE),
            entry("krbsrvname", PGProperty.KERBEROS_SERVER_NAME),
            entry("load_balance_hosts", PGProperty.LOAD_BALANCE_HOSTS),
            entry("require_auth", PGProperty.REQUIRE_AUTH),
            entry("sslnegotiation", PGProperty.SSL_NEGOTIATION),
            entry("target_session_attrs", PGProperty.TARGET_SERVER_TYPE));

    /** The driver's equivalents of libpq's values, where they differ. Polyqueue has no use for a standby. */
    private static final Map<String, Map<String, String>> VALUES = Map.of(
            "keepalives", Map.of("0", "false", "1", "true"),
            "load_balance_hosts", Map.of("disable", "false", "random", "true"),
            "target_session_attrs", Map.of("any", "any", "primary", "primary", "read-write", "primary"));

    /** The driver reports a wrong value of these like an unreachable database, for which the server would wait. */
    private static final Set<PGProperty> WITH_CHECKED_CHOICES = Set.of(
            PGProperty.CHANNEL_BINDING,
            PGProperty.GSS_ENC_MODE,
            PGProperty.SSL_MODE,
            PGProperty.SSL_NEGOTIATION,
            PGProperty.TARGET_SERVER_TYPE);

    private static final String USE_CURRENT_SCHEMA = "Use currentSchema instead";

    /** What to do about a refused parameter, if there is better advice than to remove it. */
    private static final Map<String, String> ADVICE = Map.of(
            "hostaddr", "Use the address as the host instead",
            "passfile", "Set POLYQUEUE_DATABASE_PASSWORD_FILE to a file that contains only the password instead",
            "requiressl", "Use sslmode instead",
            "schema", USE_CURRENT_SCHEMA,
            "search_path", USE_CURRENT_SCHEMA,
            "service", "Put the service's settings in the URL instead");

    private final Map<String, String> given = new LinkedHashMap<>();

    /** @param query the text after the question mark */
    UrlParameters(@Nullable String query) {
        boolean afterPassword = false;
        for (String parameter : StringUtils.tokenizeToStringArray(query, "&")) {
            String[] nameAndValue = parameter.split("=", 2);
            // The driver has more spellings of these three, such as PGHOST
            String name = nameAndValue[0].matches("(?i)(PG)?(host|port|dbname)")
                    ? nameAndValue[0].toLowerCase(Locale.ROOT).replaceFirst("^pg", "")
                    : nameAndValue[0];
            if (afterPassword && nameAndValue.length == 1 && PGProperty.forName(name) == null) {
                throw new DatabaseSetupException(
                        "The password in POLYQUEUE_DATABASE_URL is not properly escaped. Write & as %26.");
            }
            given.put(name, nameAndValue.length == 1 ? "" : nameAndValue[1]);
            afterPassword = name.endsWith("password");
        }
    }

    boolean has(String name) {
        return given.containsKey(name);
    }

    /** Removes a parameter that the caller handles, and returns its value. */
    @Nullable
    String remove(String name) {
        return given.remove(name);
    }

    /**
     * Returns the query of the JDBC URL, including the question mark; empty if there are no parameters.
     *
     * @param libpq whether libpq's meaning applies to the parameters that both libpq and the driver have
     * @throws DatabaseSetupException if the driver would ignore a parameter, or a value is invalid
     */
    String forDriver(boolean libpq) {
        String fallbackName = remove("fallback_application_name");
        String encoding = remove("client_encoding");
        if (encoding != null && !encoding.matches("(?i)UTF-?8|UNICODE")) {
            throw mustBe("client_encoding", "UTF8"); // which the driver always uses
        }
        Map<String, String> translated = new LinkedHashMap<>();
        Map<String, String> sources = new HashMap<>();
        given.forEach((name, value) -> {
            PGProperty property = property(name, libpq);
            String other = sources.put(property.getName(), name);
            if (other != null) {
                throw new DatabaseSetupException("The parameters " + other + " and " + name
                        + " in POLYQUEUE_DATABASE_URL mean the same. Remove one of them.");
            }
            translated.put(property.getName(), value(name, property, value));
        });
        if (fallbackName != null) {
            translated.putIfAbsent(PGProperty.APPLICATION_NAME.getName(), fallbackName);
        }
        translateRootCertificate(translated, libpq);
        return translated.isEmpty()
                ? ""
                : translated.entrySet().stream()
                        .map(parameter -> parameter.getKey() + "=" + parameter.getValue())
                        .collect(Collectors.joining("&", "?", ""));
    }

    private static PGProperty property(String name, boolean libpq) {
        PGProperty property = EQUIVALENTS.getOrDefault(name, PGProperty.forName(name));
        // The driver ignores a service's host and port if the URL has a host, and rejects libpq's other keys in it
        if (property == null || property == PGProperty.REPLICATION || (libpq && property == PGProperty.SERVICE)) {
            throw new DatabaseSetupException("The parameter " + name + " in POLYQUEUE_DATABASE_URL is not supported. "
                    + (ADVICE.containsKey(name) ? ADVICE.get(name) + "." : suggestion(name)));
        }
        return property;
    }

    private static String suggestion(String name) {
        Stream<String> known = Stream.of(
                        Stream.of(PGProperty.values()).map(PGProperty::getName),
                        EQUIVALENTS.keySet().stream(),
                        Stream.of("host", "port", "dbname"))
                .flatMap(names -> names);
        return Spelling.suggestion(name, known.filter(each -> !each.equals(name)))
                .map(meant -> "Remove it, or did you mean " + meant + "?")
                .orElse("Remove it.");
    }

    private static String value(String name, PGProperty property, String value) {
        String decoded = DatabaseUrl.decode(value);
        Map<String, String> equivalents = VALUES.get(name);
        if (equivalents != null) {
            String equivalent = equivalents.get(decoded);
            if (equivalent == null) {
                throw mustBe(name, "one of " + String.join(", ", new TreeSet<>(equivalents.keySet())));
            }
            return equivalent;
        }
        if (property == PGProperty.CONNECT_TIMEOUT && !decoded.matches("\\d{1,6}")) {
            throw mustBe(name, "a number of seconds");
        }
        if (WITH_CHECKED_CHOICES.contains(property)) {
            List<String> choices = List.of(Objects.requireNonNull(property.getChoices()));
            return choices.stream()
                    .filter(decoded::equalsIgnoreCase)
                    .findFirst()
                    .orElseThrow(() -> mustBe(name, "one of " + String.join(", ", choices)));
        }
        return value;
    }

    /** Makes the driver verify the server's certificate whenever libpq would insist on it. */
    private static void translateRootCertificate(Map<String, String> parameters, boolean libpq) {
        String root = parameters.get("sslrootcert");
        if ("system".equals(root)) {
            if (!parameters.getOrDefault("sslmode", "verify-full").equals("verify-full")) {
                throw mustBe("sslmode", "verify-full if sslrootcert is system");
            }
            if (Stream.of("sslcert", "sslkey", "sslfactory").anyMatch(parameters::containsKey)) {
                throw mustBe("sslrootcert", "a file if sslcert, sslkey or sslfactory is set");
            }
            parameters.remove("sslrootcert");
            parameters.put("sslmode", "verify-full");
            parameters.put("sslfactory", DefaultJavaSSLFactory.class.getName());
        } else if (libpq && StringUtils.hasLength(root)) {
            parameters.replace("sslmode", "require", "verify-ca");
        }
    }

    private static DatabaseSetupException mustBe(String name, String expected) {
        return new DatabaseSetupException(
                "The parameter " + name + " in POLYQUEUE_DATABASE_URL must be " + expected + ".");
    }
}
