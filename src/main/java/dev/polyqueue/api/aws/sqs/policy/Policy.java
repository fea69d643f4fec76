package dev.polyqueue.api.aws.sqs.policy;

import static java.util.regex.Pattern.CASE_INSENSITIVE;

import dev.polyqueue.api.aws.action.SqsPermissions;
import dev.polyqueue.api.aws.policy.PolicyElement;
import dev.polyqueue.api.aws.policy.ResourcePolicy;
import dev.polyqueue.api.aws.protocol.Json;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.platform.http.JsonBody;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.node.MissingNode;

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

    private static final Predicate<String> ACTION =
            Pattern.compile("\\*|[a-z0-9-]+:[a-z0-9*?]+", CASE_INSENSITIVE).asMatchPredicate();

    /** Everyone, an account, an ARN, or the unique ID that the service shows for a deleted user or role. */
    private static final Predicate<String> AWS_PRINCIPAL = Pattern.compile(
                    "\\*|\\d{12}|arn:[a-z-]+:(iam|sts)::\\d{12}:[^*]+|A[A-Z0-9]{15,}")
            .asMatchPredicate();

    private static final Predicate<String> SERVICE_PRINCIPAL =
            Pattern.compile("\\*|[\\w-]+(\\.[\\w-]+)+").asMatchPredicate();

    private Policy() {}

    /** @throws InvalidPolicyException if the service refuses the policy */
    public static void check(String json) {
        PolicyElement policy = parse(json);
        checkNames(policy, ELEMENTS);
        checkText(
                policy.get("Version"),
                Set.of("2008-10-17", "2012-10-17")::contains,
                "must be 2012-10-17 or 2008-10-17");
        checkIsText(policy.get("Id"));
        // IAM does not count white space between the elements
        if (Json.write(policy.value()).getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new InvalidPolicyException(
                    SqsError.POLICY_TOO_LONG.exception(), policy, "must not be longer than " + MAX_BYTES + " bytes");
        }
        PolicyElement statements = required(policy, "Statement");
        checkNumber(statements, requiredItems(statements).size(), "statements", DOCUMENT, MAX_STATEMENTS);
        statements.items().forEach(Policy::checkStatement);
    }

    private static PolicyElement parse(String json) {
        try {
            return PolicyElement.parse(json, StreamReadFeature.STRICT_DUPLICATE_DETECTION);
        } catch (JacksonException notJson) {
            PolicyElement policy = PolicyElement.of(MissingNode.getInstance());
            throw invalid(policy, "is not valid JSON: " + JsonBody.syntaxError(notJson));
        }
    }

    private static void checkStatement(PolicyElement statement) {
        checkNames(statement, STATEMENT_ELEMENTS);
        checkIsText(statement.get("Sid"));
        checkText(required(statement, "Effect"), Set.of("Allow", "Deny")::contains, "must be Allow or Deny");
        checkPrincipals(either(statement, "Principal"));
        PolicyElement actions = either(statement, "Action");
        if (!actions.exists()) {
            throw invalid(statement, "requires either Action or NotAction");
        }
        checkActions(actions);
        checkResources(either(statement, "Resource"));
        checkConditions(statement.get("Condition"));
    }

    private static void checkPrincipals(PolicyElement principals) {
        if ("*".equals(principals.value().stringValue(null))) {
            return;
        }
        checkNames(principals, List.of("AWS", "Service", "Federated", "CanonicalUser"));
        List<PolicyElement> kinds = principals.members();
        int number = kinds.stream().mapToInt(kind -> kind.items().size()).sum();
        checkNumber(principals, number, "principals", STATEMENT, MAX_PRINCIPALS);
        for (PolicyElement kind : kinds) {
            for (PolicyElement id : kind.items()) {
                switch (kind.name()) {
                    case "AWS" ->
                        checkText(
                                id, AWS_PRINCIPAL, "must be *, 12 digits, or the ARN of an account, a user or a role");
                    case "Service" ->
                        checkText(id, SERVICE_PRINCIPAL, "must be a service name such as sns.amazonaws.com");
                    default -> checkIsText(id);
                }
            }
        }
    }

    private static void checkActions(PolicyElement actions) {
        List<PolicyElement> items = requiredItems(actions);
        items.forEach(Policy::checkIsText);
        long ofSqs = items.stream().filter(Policy::isSqsAction).count();
        checkNumber(actions, Math.toIntExact(ofSqs), "actions", STATEMENT, MAX_ACTIONS);
        for (PolicyElement action : items) {
            checkText(action, ACTION, "must be * or an action such as sqs:SendMessage");
            String name = StringUtils.substringAfter(action.value().stringValue(), ':');
            if (isSqsAction(action) && StringUtils.containsNone(name, "*?") && !SqsPermissions.isPermission(name)) {
                throw new InvalidPolicyException(
                        SqsError.ACTION_NOT_KNOWN.exception(name),
                        action,
                        "must be one of " + String.join(", ", SqsPermissions.GRANTABLE) + ", "
                                + String.join(", ", SqsPermissions.OWNER_ONLY) + ", not \"" + name + "\"");
            }
        }
    }

    private static boolean isSqsAction(PolicyElement action) {
        return action.value().stringValue().regionMatches(true, 0, "sqs:", 0, "sqs:".length());
    }

    /** The policy may name another queue as the resource, so that several queues can have the same document. */
    private static void checkResources(PolicyElement resources) {
        if (resources.items().size() > 1) {
            throw invalid(resources, "must be a single queue; add a statement for each of the others");
        }
        resources.items().forEach(Policy::checkIsText);
    }

    private static void checkConditions(PolicyElement conditions) {
        List<PolicyElement> operators = members(conditions);
        int number = operators.stream().mapToInt(keys -> members(keys).size()).sum();
        checkNumber(conditions, number, "conditions", STATEMENT, MAX_CONDITIONS);
        for (PolicyElement operator : operators) {
            if (!ResourcePolicy.isOperator(operator.name())) {
                throw invalid(operator, "is not a condition operator, such as StringEquals, ArnLike or Bool");
            }
            for (PolicyElement key : operator.members()) {
                for (PolicyElement item : key.items()) {
                    if (item.value().isNull() || item.value().isContainer()) {
                        throw invalid(item, "must be a string, a number or a boolean");
                    }
                }
            }
        }
    }

    private static void checkNumber(PolicyElement element, int number, String what, String where, int max) {
        if (number > max) {
            throw new InvalidPolicyException(
                    SqsError.POLICY_OVER_LIMIT.exception(number, what, where, max),
                    element,
                    "must have at most " + max + " " + what + ", not " + number);
        }
    }

    private static List<PolicyElement> members(PolicyElement element) {
        if (element.exists() && !element.value().isObject()) {
            throw invalid(element, "must be an object");
        }
        return element.members();
    }

    private static void checkNames(PolicyElement element, List<String> names) {
        for (PolicyElement member : members(element)) {
            if (!names.contains(member.name())) {
                throw invalid(member, "is unknown; valid keys are " + String.join(", ", names));
            }
        }
    }

    private static PolicyElement required(PolicyElement element, String name) {
        if (!element.get(name).exists()) {
            throw invalid(element, "requires " + name);
        }
        return element.get(name);
    }

    private static PolicyElement either(PolicyElement statement, String name) {
        if (statement.get(name).exists() && statement.get("Not" + name).exists()) {
            throw invalid(statement, "must not have both " + name + " and Not" + name);
        }
        return statement.getOrNegation(name);
    }

    private static List<PolicyElement> requiredItems(PolicyElement element) {
        if (element.items().isEmpty()) {
            throw invalid(element, "must not be empty");
        }
        return element.items();
    }

    private static void checkIsText(PolicyElement element) {
        if (element.exists() && !element.value().isString()) {
            throw invalid(element, "must be a string");
        }
    }

    /** @param rule describes a valid text, such as {@code must be Allow or Deny} */
    private static void checkText(PolicyElement element, Predicate<String> valid, String rule) {
        checkIsText(element);
        if (element.exists() && !valid.test(element.value().stringValue())) {
            throw invalid(element, rule + ", not \"" + element.value().stringValue() + "\"");
        }
    }

    private static InvalidPolicyException invalid(PolicyElement element, String rule) {
        return new InvalidPolicyException(SqsError.ATTRIBUTE_VALUE.exception("Policy"), element, rule);
    }
}
