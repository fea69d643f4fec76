package dev.polyqueue.api.aws.policy;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.platform.http.IpNetwork;
import dev.polyqueue.platform.http.JsonBody;
import dev.polyqueue.platform.http.TreeBudget;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** A queue or topic policy, which allows or denies requests as in IAM. A malformed statement allows nothing. */
public final class ResourcePolicy {

    private static final long MAX_CACHED_BYTES = Runtime.getRuntime().maxMemory() / 16;
    private static final LoadingCache<String, ResourcePolicy> CACHE = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(MAX_CACHED_BYTES)
            .<String, ResourcePolicy>weigher(
                    (json, policy) -> 2 * json.length() + JsonBody.countTokens(json) * TreeBudget.NODE_BYTES)
            .build(json -> new ResourcePolicy(Json.read(json)));
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]+)}");

    /** The region in a service principal such as {@code sns.eu-south-2.amazonaws.com}. */
    private static final Pattern SERVICE_REGION = Pattern.compile("\\.[a-z]++(-[a-z]++){1,3}-[0-9]++\\.");

    private static final Pattern OPERATOR = Pattern.compile(
            "(ForAllValues:|ForAnyValue:)?(String(Not)?(Equals|EqualsIgnoreCase|Like)|Arn(Not)?(Equals|Like)"
                    + "|(Numeric|Date)((Not)?Equals|(Less|Greater)Than(Equals)?)|(Not)?IpAddress|Bool|BinaryEquals|Null)"
                    + "(IfExists)?",
            Pattern.CASE_INSENSITIVE);

    private final List<Map<?, ?>> statements = new ArrayList<>();

    private ResourcePolicy(@Nullable Object document) {
        Object content = document instanceof Map<?, ?> policy ? policy.get("Statement") : null;
        for (Object statement :
                content instanceof List<?> list ? list : List.of(Objects.requireNonNullElse(content, ""))) {
            if (statement instanceof Map<?, ?> members && hasEffect(members)) {
                statements.add(members);
            }
        }
    }

    /**
     * Whether a statement takes part in decisions. One without a principal or a resource is ignored (SQS contract
     * section 3.6). An empty {@code NotPrincipal} or a malformed {@code NotResource} matches everything, so such a
     * statement may deny, but not allow.
     */
    private static boolean hasEffect(Map<?, ?> statement) {
        Object principals = elementOrNegation(statement, "Principal");
        Object resources = elementOrNegation(statement, "Resource");
        if (principals == null || resources == null) {
            return false;
        }
        boolean namesPrincipals = !(principals instanceof Map<?, ?> kinds)
                || kinds.values().stream().anyMatch(ids -> !texts(ids).isEmpty());
        boolean namesResources =
                texts(resources).stream().anyMatch(text -> text.equals("*") || text.startsWith("arn:"));
        boolean isComplete = namesPrincipals
                && namesResources
                && elementOrNegation(statement, "Action") != null
                && Conditions.areWellFormed(statement.get("Condition"));
        return isComplete && "Allow".equals(statement.get("Effect")) || "Deny".equals(statement.get("Effect"));
    }

    private static @Nullable Object elementOrNegation(Map<?, ?> statement, String element) {
        return statement.get(statement.containsKey(element) ? element : "Not" + element);
    }

    /** Parses a policy. The result is cached, because every request to a queue needs its policy. */
    public static ResourcePolicy of(String json) {
        return CACHE.get(json);
    }

    /** Whether IAM has a condition operator of this name, such as {@code StringEquals}. */
    public static boolean isOperator(String name) {
        return OPERATOR.matcher(name).matches();
    }

    public Decision decide(Requester request) {
        Decision decision = Decision.NONE;
        for (Map<?, ?> statement : statements) {
            if (applies(statement, request)) {
                if ("Deny".equals(statement.get("Effect"))) {
                    return Decision.DENY;
                }
                decision = Decision.ALLOW;
            }
        }
        return decision;
    }

    private static boolean applies(Map<?, ?> statement, Requester request) {
        return selects(statement, "Action", action -> matches(action, request.action(), true))
                && selectsPrincipal(statement, request)
                && selects(statement, "Resource", arn -> matches(resolved(arn, request), request.resource(), false))
                && (!(statement.get("Condition") instanceof Map<?, ?> conditions)
                        || Conditions.hold(conditions, request));
    }

    /** Whether an element of a statement, or its negation such as {@code NotAction}, matches the request. */
    private static boolean selects(Map<?, ?> statement, String element, Predicate<String> test) {
        Object values = statement.get(element);
        return values != null
                ? texts(values).stream().anyMatch(test)
                : texts(statement.get("Not" + element)).stream().noneMatch(test);
    }

    private static boolean selectsPrincipal(Map<?, ?> statement, Requester request) {
        Object principals = elementOrNegation(statement, "Principal");
        Map<?, ?> kinds = principals instanceof Map<?, ?> byKind ? byKind : Collections.singletonMap("AWS", principals);
        boolean named = texts(kinds.get("AWS")).stream().anyMatch(principal -> isPrincipal(principal, request))
                || request.isService()
                        && texts(kinds.get("Service")).stream().anyMatch(service -> isService(service, request));
        return named == statement.containsKey("Principal");
    }

    /** The values of an element, which is either one string or a list. */
    static List<String> texts(@Nullable Object values) {
        if (values instanceof List<?> list) {
            return list.stream().map(String::valueOf).toList();
        }
        return values == null ? List.of() : List.of(String.valueOf(values));
    }

    /** Any region counts, because a template's resources are moved to the server's region. */
    private static boolean isService(String principal, Requester request) {
        return principal.equals("*")
                || principal.equals(request.name())
                || SERVICE_REGION.matcher(principal).replaceFirst(".").equals(request.name());
    }

    private static boolean isPrincipal(String principal, Requester request) {
        if (principal.equals("*") || principal.equals(request.account())) {
            return true;
        }
        int iam = principal.indexOf(":iam::");
        return iam > 0
                && !request.isService()
                && List.of(request.account() + ":root", request.account() + ":user/" + request.name())
                        .contains(principal.substring(iam + ":iam::".length()));
    }

    /** Replaces variables such as {@code ${aws:username}}. One without a value matches nothing. */
    static String resolved(String text, Requester request) {
        if (!text.contains("${")) {
            return text;
        }
        return VARIABLE.matcher(text).replaceAll(variable -> {
            String value = request.conditionKeys().apply(variable.group(1).toLowerCase(Locale.ROOT));
            return Matcher.quoteReplacement(value == null ? variable.group() : value);
        });
    }

    /** Whether a text matches a pattern, in which {@code *} stands for any characters and {@code ?} for one. */
    static boolean matches(String pattern, String text, boolean ignoreCase) {
        int at = 0;
        int in = 0;
        int star = -1;
        int retry = 0;
        while (in < text.length()) {
            char wanted = at < pattern.length() ? pattern.charAt(at) : 0;
            if (wanted == '*') {
                star = at++;
                retry = in;
            } else if (at < pattern.length() && (wanted == '?' || isSame(wanted, text.charAt(in), ignoreCase))) {
                at++;
                in++;
            } else if (star >= 0) {
                at = star + 1;
                in = ++retry;
            } else {
                return false;
            }
        }
        while (at < pattern.length() && pattern.charAt(at) == '*') {
            at++;
        }
        return at == pattern.length();
    }

    private static boolean isSame(char a, char b, boolean ignoreCase) {
        return a == b || ignoreCase && Character.toLowerCase(a) == Character.toLowerCase(b);
    }

    /** Evaluates the conditions of a policy statement as IAM does. */
    private static final class Conditions {

        private static final String IF_EXISTS = "ifexists";
        private static final String FOR_ALL = "forallvalues:";
        private static final String FOR_ANY = "foranyvalue:";

        private Conditions() {}

        static boolean areWellFormed(@Nullable Object conditions) {
            return conditions == null
                    || conditions instanceof Map<?, ?> operators
                            && operators.entrySet().stream().allMatch(Conditions::isWellFormed);
        }

        private static boolean isWellFormed(Map.Entry<?, ?> operator) {
            return isOperator(String.valueOf(operator.getKey())) && operator.getValue() instanceof Map;
        }

        /** Whether all conditions hold. A comparison with a malformed value is false. */
        static boolean hold(Map<?, ?> conditions, Requester request) {
            return conditions.entrySet().stream()
                    .filter(Conditions::isWellFormed) // only a Deny can have malformed ones
                    .allMatch(operator -> ((Map<?, ?>) operator.getValue())
                            .entrySet().stream()
                                    .allMatch(key -> holds(
                                            lower(operator.getKey()),
                                            request.conditionKeys().apply(lower(key.getKey())),
                                            texts(key.getValue()).stream()
                                                    .map(value -> resolved(value, request))
                                                    .toList())));
        }

        private static String lower(Object text) {
            return String.valueOf(text).toLowerCase(Locale.ROOT);
        }

        private static boolean holds(String operator, @Nullable String actual, List<String> values) {
            if (operator.equals("null")) {
                return values.stream().anyMatch(value -> Boolean.parseBoolean(value) == (actual == null));
            }
            boolean negated = operator.contains("not");
            if (actual == null) {
                return operator.endsWith(IF_EXISTS)
                        || operator.startsWith(FOR_ALL)
                        || negated && !operator.startsWith(FOR_ANY);
            }
            String comparison = operator.substring(operator.indexOf(':') + 1);
            String plain = StringUtils.delete(StringUtils.delete(comparison, IF_EXISTS), "not");
            return values.stream().anyMatch(value -> compare(plain, actual, value)) != negated;
        }

        private static boolean compare(String comparison, String actual, String value) {
            try {
                return switch (comparison) {
                    case "stringequals", "binaryequals" -> actual.equals(value);
                    case "stringequalsignorecase", "bool" -> actual.equalsIgnoreCase(value);
                    case "stringlike" -> matches(value, actual, false);
                    case "arnequals", "arnlike" -> matchesArn(value, actual);
                    case "ipaddress" -> IpNetwork.parse(value).contains(actual);
                    default ->
                        comparison.startsWith("date")
                                ? isOrdered(
                                        comparison.substring(4), instant(actual).compareTo(instant(value)))
                                : isOrdered(
                                        comparison.substring("numeric".length()),
                                        new BigDecimal(actual).compareTo(new BigDecimal(value)));
                };
            } catch (IllegalArgumentException | DateTimeException malformed) {
                return false;
            }
        }

        private static boolean isOrdered(String comparison, int order) {
            return switch (comparison) {
                case "lessthan" -> order < 0;
                case "lessthanequals" -> order <= 0;
                case "greaterthan" -> order > 0;
                case "greaterthanequals" -> order >= 0;
                default -> order == 0;
            };
        }

        /** Dates are in ISO format or in seconds since 1970. */
        private static Instant instant(String text) {
            return text.matches("\\d+(\\.\\d+)?")
                    ? Instant.ofEpochSecond(new BigDecimal(text).longValue())
                    : OffsetDateTime.parse(text).toInstant();
        }

        /** Compares the parts of ARNs one by one, so that {@code *} does not match a colon. */
        private static boolean matchesArn(String pattern, String arn) {
            String[] wanted = pattern.split(":", 6);
            String[] parts = arn.split(":", 6);
            boolean same = wanted.length == parts.length;
            for (int i = 0; same && i < parts.length; i++) {
                same = matches(wanted[i], parts[i], false);
            }
            return same;
        }
    }
}
