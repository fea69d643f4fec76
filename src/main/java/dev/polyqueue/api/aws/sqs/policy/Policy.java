package dev.polyqueue.api.aws.sqs.policy;

import static java.util.regex.Pattern.CASE_INSENSITIVE;

import dev.polyqueue.api.aws.action.SqsPermissions;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.policy.ResourcePolicy;
import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.platform.http.JsonBody;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * Checks access policies by the IAM grammar for resource-based policies, with the limits and the permissions of SQS
 * (contract sections 2.9, 3.6). Like SQS, accepts statements that name no principal or no queue; they grant
 * nothing in {@link ResourcePolicy}.
 */
public final class Policy {

    public static final int MAX_STATEMENTS = 20;
    public static final int MAX_ACTIONS = 7;
    private static final int MAX_PRINCIPALS = 50;
    private static final int MAX_CONDITIONS = 10;
    private static final int MAX_BYTES = 8192;

    private static final String DOCUMENT = "the submitted policy";
    private static final String STATEMENT = "a statement from " + DOCUMENT;

    private static final List<String> ELEMENTS = List.of("Version", "Id", "Statement");
    private static final List<String> STATEMENT_ELEMENTS = List.of(
            "Sid",
            "Effect",
            "Principal",
            "NotPrincipal",
            "Action",
            "NotAction",
            "Resource",
            "NotResource",
            "Condition");

    private static final Pattern ACTION = Pattern.compile("\\*|[a-z0-9-]+:[a-z0-9*?]+", CASE_INSENSITIVE);

    /** Everyone, an account, an ARN, or the unique ID that the service shows for a deleted user or role. */
    private static final Pattern AWS_PRINCIPAL =
            Pattern.compile("\\*|\\d{12}|arn:[a-z-]+:(iam|sts)::\\d{12}:[^*]+|A[A-Z0-9]{15,}");

    private static final Pattern SERVICE_PRINCIPAL = Pattern.compile("\\*|[\\w-]+(\\.[\\w-]+)+");

    private Policy() {}

    /** @throws InvalidPolicyException if the service refuses the policy */
    public static void check(String json) {
        Element policy = Element.parse(json);
        policy.checkNames(ELEMENTS);
        policy.find("Version")
                .ifPresent(version -> version.checkText(
                        Set.of("2008-10-17", "2012-10-17")::contains, "must be 2012-10-17 or 2008-10-17"));
        policy.find("Id").ifPresent(Element::text);
        // IAM does not count white space between the elements
        if (Json.write(policy.value()).getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw policy.refused(
                    SqsError.POLICY_TOO_LONG.exception(), "must not be longer than " + MAX_BYTES + " bytes");
        }
        Element statements = policy.get("Statement");
        checkNumber(statements, statements.requiredItems().size(), "statements", DOCUMENT, MAX_STATEMENTS);
        statements.items().forEach(Policy::checkStatement);
    }

    private static void checkStatement(Element statement) {
        statement.checkNames(STATEMENT_ELEMENTS);
        statement.find("Sid").ifPresent(Element::text);
        statement.get("Effect").checkText(Set.of("Allow", "Deny")::contains, "must be Allow or Deny");
        statement.findOrNegation("Principal").ifPresent(Policy::checkPrincipals);
        checkActions(statement
                .findOrNegation("Action")
                .orElseThrow(() -> statement.invalid("requires either Action or NotAction")));
        statement.findOrNegation("Resource").ifPresent(Policy::checkResources);
        statement.find("Condition").ifPresent(Policy::checkConditions);
    }

    private static void checkPrincipals(Element principals) {
        if ("*".equals(principals.value())) {
            return;
        }
        principals.checkNames(List.of("AWS", "Service", "Federated", "CanonicalUser"));
        int number = 0;
        for (Element kind : principals.members().values()) {
            number += kind.items().size();
        }
        checkNumber(principals, number, "principals", STATEMENT, MAX_PRINCIPALS);
        principals
                .members()
                .forEach((kind, ids) -> ids.items().forEach(id -> {
                    switch (kind) {
                        case "AWS" ->
                            id.checkText(
                                    matches(AWS_PRINCIPAL),
                                    "must be *, 12 digits, or the ARN of an account, a user or a role");
                        case "Service" ->
                            id.checkText(
                                    matches(SERVICE_PRINCIPAL), "must be a service name such as sns.amazonaws.com");
                        default -> id.text();
                    }
                }));
    }

    private static void checkActions(Element actions) {
        long ofSqs =
                actions.requiredItems().stream().filter(Policy::isSqsAction).count();
        checkNumber(actions, Math.toIntExact(ofSqs), "actions", STATEMENT, MAX_ACTIONS);
        for (Element action : actions.items()) {
            action.checkText(matches(ACTION), "must be * or an action such as sqs:SendMessage");
            if (!isSqsAction(action)) {
                continue;
            }
            String name = action.text().substring(action.text().indexOf(':') + 1);
            if (!name.contains("*") && !name.contains("?") && !SqsPermissions.isPermission(name)) {
                throw action.refused(
                        SqsError.ACTION_NOT_KNOWN.exception(name),
                        "must be one of " + String.join(", ", SqsPermissions.GRANTABLE) + ", "
                                + String.join(", ", SqsPermissions.OWNER_ONLY) + ", not \"" + name + "\"");
            }
        }
    }

    private static boolean isSqsAction(Element action) {
        return action.text().regionMatches(true, 0, "sqs:", 0, "sqs:".length());
    }

    /** The policy may name another queue as the resource, so that several queues can have the same document. */
    private static void checkResources(Element resources) {
        if (resources.items().size() > 1) {
            throw resources.invalid("must be a single queue; add a statement for each of the others");
        }
        resources.items().forEach(Element::text);
    }

    private static void checkConditions(Element conditions) {
        int number = 0;
        for (Element operator : conditions.members().values()) {
            number += operator.members().size();
        }
        checkNumber(conditions, number, "conditions", STATEMENT, MAX_CONDITIONS);
        conditions.members().forEach((operator, keys) -> {
            if (!ResourcePolicy.isOperator(operator)) {
                throw keys.invalid("is not a condition operator, such as StringEquals, ArnLike or Bool");
            }
            for (Element values : keys.members().values()) {
                for (Element value : values.items()) {
                    if (value.value() == null || value.value() instanceof Map || value.value() instanceof List) {
                        throw value.invalid("must be a string, a number or a boolean");
                    }
                }
            }
        });
    }

    private static void checkNumber(Element element, int number, String what, String where, int max) {
        if (number > max) {
            throw element.refused(
                    SqsError.POLICY_OVER_LIMIT.exception(number, what, where, max),
                    "must have at most " + max + " " + what + ", not " + number);
        }
    }

    private static Predicate<String> matches(Pattern pattern) {
        return pattern.asMatchPredicate();
    }

    /**
     * A value in a policy, and the path to it. Methods that read a value of a certain type throw an
     * {@link InvalidPolicyException} if the value has another type.
     */
    private record Element(List<String> path, @Nullable Object value) {

        static Element parse(String json) {
            try {
                return new Element(List.of(), Json.readStrictly(json));
            } catch (JacksonException notJson) {
                throw new Element(List.of(), null).invalid("is not valid JSON: " + JsonBody.syntaxError(notJson));
            }
        }

        Map<String, Element> members() {
            if (!(value instanceof Map<?, ?> values)) {
                throw invalid("must be an object");
            }
            Map<String, Element> members = new LinkedHashMap<>();
            values.forEach((name, member) -> members.put((String) name, child((String) name, member)));
            return members;
        }

        /** Refuses members whose names are not in the list. */
        void checkNames(List<String> names) {
            members().forEach((name, member) -> {
                if (!names.contains(name)) {
                    throw member.invalid("is unknown; valid keys are " + String.join(", ", names));
                }
            });
        }

        Optional<Element> find(String name) {
            return Optional.ofNullable(members().get(name));
        }

        Element get(String name) {
            return find(name).orElseThrow(() -> invalid("requires " + name));
        }

        /** The member with this name, or its negation such as {@code NotAction}. Refuses an object that has both. */
        Optional<Element> findOrNegation(String name) {
            String negation = "Not" + name;
            if (find(name).isPresent() && find(negation).isPresent()) {
                throw invalid("must not have both " + name + " and " + negation);
            }
            return find(name).or(() -> find(negation));
        }

        /** Like {@link #items}, but refuses an empty list. */
        List<Element> requiredItems() {
            List<Element> items = items();
            if (items.isEmpty()) {
                throw invalid("must not be empty");
            }
            return items;
        }

        /** The values of a list. A single value stands for a list of one. */
        List<Element> items() {
            if (!(value instanceof List<?> values)) {
                return List.of(this);
            }
            List<Element> items = new ArrayList<>();
            for (Object item : values) {
                items.add(child(Integer.toString(items.size()), item));
            }
            return items;
        }

        String text() {
            if (value instanceof String text) {
                return text;
            }
            throw invalid("must be a string");
        }

        /** @param rule describes a valid text, such as {@code must be Allow or Deny} */
        void checkText(Predicate<String> valid, String rule) {
            if (!valid.test(text())) {
                throw invalid(rule + ", not \"" + value + "\"");
            }
        }

        InvalidPolicyException invalid(String rule) {
            return refused(SqsError.ATTRIBUTE_VALUE.exception("Policy"), rule);
        }

        InvalidPolicyException refused(AwsException error, String rule) {
            return new InvalidPolicyException(error, path, rule);
        }

        private Element child(String step, @Nullable Object member) {
            List<String> childPath = new ArrayList<>(path);
            childPath.add(step);
            return new Element(childPath, member);
        }
    }
}
