package dev.polyqueue.api.aws.policy;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.polyqueue.platform.http.IpNetwork;
import dev.polyqueue.platform.http.JsonBody;
import dev.polyqueue.platform.http.TreeBudget;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** A queue or topic policy, which allows or denies requests as in IAM. A malformed statement allows nothing. */
public final class ResourcePolicy {

    private static final long MAX_CACHED_BYTES = Runtime.getRuntime().maxMemory() / 16;
    private static final LoadingCache<String, ResourcePolicy> CACHE = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(MAX_CACHED_BYTES)
            .<String, ResourcePolicy>weigher(
                    (json, _) -> 2 * json.length() + JsonBody.countTokens(json) * TreeBudget.NODE_BYTES)
            .build(json -> new ResourcePolicy(PolicyElement.parse(json)));
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]+)}");

    /** The region in a service principal such as {@code sns.eu-south-2.amazonaws.com}. */
    private static final Pattern SERVICE_REGION = Pattern.compile("\\.[a-z]++(-[a-z]++){1,3}-[0-9]++\\.");

    private static final Pattern OPERATOR = Pattern.compile(
            "(ForAllValues:|ForAnyValue:)?(String(Not)?(Equals|EqualsIgnoreCase|Like)|Arn(Not)?(Equals|Like)"
                    + "|(Numeric|Date)((Not)?Equals|(Less|Greater)Than(Equals)?)|(Not)?IpAddress|Bool|BinaryEquals|Null)"
                    + "(IfExists)?",
            Pattern.CASE_INSENSITIVE);

    private final List<PolicyElement> statements;

    private ResourcePolicy(PolicyElement policy) {
        statements = policy.get("Statement").items().stream()
                .filter(ResourcePolicy::hasEffect)
                .toList();
    }

    /**
     * Whether a statement takes part in decisions. One without a principal or a resource is ignored (SQS contract
     * section 3.6). An empty {@code NotPrincipal} or a malformed {@code NotResource} matches everything, so such a
     * statement may deny, but not allow.
     */
    private static boolean hasEffect(PolicyElement statement) {
        PolicyElement principals = statement.getOrNegation("Principal");
        PolicyElement resources = statement.getOrNegation("Resource");
        if (!principals.exists() || !resources.exists()) {
            return false;
        }
        boolean namesPrincipals = !principals.value().isObject()
                || principals.members().stream().anyMatch(ids -> !ids.items().isEmpty());
        boolean isComplete = namesPrincipals
                && texts(resources).anyMatch(text -> text.equals("*") || text.startsWith("arn:"))
                && statement.getOrNegation("Action").exists()
                && Conditions.areWellFormed(statement.get("Condition"));
        return isComplete && isEffect(statement, "Allow") || isEffect(statement, "Deny");
    }

    private static boolean isEffect(PolicyElement statement, String effect) {
        return effect.equals(statement.get("Effect").value().stringValue(null));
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
        for (PolicyElement statement : statements) {
            if (applies(statement, request)) {
                if (isEffect(statement, "Deny")) {
                    return Decision.DENY;
                }
                decision = Decision.ALLOW;
            }
        }
        return decision;
    }

    private static boolean applies(PolicyElement statement, Requester request) {
        return selects(statement, "Action", action -> matches(action, request.action(), true))
                && selectsPrincipal(statement, request)
                && selects(statement, "Resource", arn -> matches(resolved(arn, request), request.resource(), false))
                && Conditions.hold(statement.get("Condition"), request);
    }

    /** Whether an element of a statement, or its negation such as {@code NotAction}, matches the request. */
    private static boolean selects(PolicyElement statement, String element, Predicate<String> test) {
        PolicyElement values = statement.getOrNegation(element);
        return texts(values).anyMatch(test) == values.name().equals(element);
    }

    private static boolean selectsPrincipal(PolicyElement statement, Requester request) {
        PolicyElement principals = statement.getOrNegation("Principal");
        PolicyElement accounts = principals.value().isObject() ? principals.get("AWS") : principals;
        boolean named = texts(accounts).anyMatch(principal -> isPrincipal(principal, request))
                || request.isService() && texts(principals.get("Service")).anyMatch(name -> isService(name, request));
        return named == principals.name().equals("Principal");
    }

    /** The values of an element. Those that are not strings count as their JSON. */
    private static Stream<String> texts(PolicyElement values) {
        return values.items().stream()
                .map(PolicyElement::value)
                .map(value -> value.isContainer() || value.isNull() ? value.toString() : value.asString());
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

        static boolean areWellFormed(PolicyElement conditions) {
            return (!conditions.exists() || conditions.value().isObject())
                    && conditions.members().stream().allMatch(Conditions::isWellFormed);
        }

        private static boolean isWellFormed(PolicyElement operator) {
            return isOperator(operator.name()) && operator.value().isObject();
        }

        /** Whether all conditions hold. A comparison with a malformed value is false. */
        static boolean hold(PolicyElement conditions, Requester request) {
            return conditions.members().stream()
                    .filter(Conditions::isWellFormed) // only a Deny can have malformed ones
                    .allMatch(operator -> operator.members().stream()
                            .allMatch(key -> holds(
                                    operator.name().toLowerCase(Locale.ROOT),
                                    request.conditionKeys().apply(key.name().toLowerCase(Locale.ROOT)),
                                    texts(key).map(value -> resolved(value, request)))));
        }

        private static boolean holds(String operator, @Nullable String actual, Stream<String> values) {
            if (operator.equals("null")) {
                return values.anyMatch(value -> Boolean.parseBoolean(value) == (actual == null));
            }
            boolean negated = operator.contains("not");
            if (actual == null) {
                return operator.endsWith(IF_EXISTS)
                        || operator.startsWith(FOR_ALL)
                        || negated && !operator.startsWith(FOR_ANY);
            }
            String comparison = operator.substring(operator.indexOf(':') + 1);
            String plain = StringUtils.delete(StringUtils.delete(comparison, IF_EXISTS), "not");
            return values.anyMatch(value -> compare(plain, actual, value)) != negated;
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
            } catch (IllegalArgumentException | DateTimeException _) {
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
