package dev.polyqueue.api.aws.sns.topic;

import dev.polyqueue.api.aws.policy.PolicyElement;
import dev.polyqueue.api.aws.sns.SnsError;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The topic policies that SNS is known to refuse (contract section 2.4). */
final class TopicPolicyRules {

    /** The actions that a topic policy can name, in lower case. */
    private static final Set<String> ACTIONS = Set.of(
            "addpermission",
            "deletetopic",
            "getdataprotectionpolicy",
            "gettopicattributes",
            "listsubscriptionsbytopic",
            "listtagsforresource",
            "publish",
            "putdataprotectionpolicy",
            "receive",
            "removepermission",
            "settopicattributes",
            "subscribe",
            "tagresource",
            "untagresource");

    private static final String PREFIX = "sns:";

    private TopicPolicyRules() {}

    /** @param action without the service prefix */
    static boolean isTopicAction(String action) {
        return ACTIONS.contains(action.toLowerCase(Locale.ROOT));
    }

    static void check(PolicyElement policy) {
        List<PolicyElement> statements = policy.get("Statement").items();
        Set<String> ids = new HashSet<>();
        for (PolicyElement statement : statements) {
            if (!ids.add(statement.get("Sid").value().asString(""))) {
                throw SnsError.invalidAttribute("Every policy statement must have a unique ID");
            }
            if (!statement.get("Action").items().stream().allMatch(TopicPolicyRules::isInScope)) {
                throw SnsError.invalidAttribute("Policy statement action out of service scope!");
            }
            if (statement.get("Resource").items().size() > 1) {
                throw SnsError.invalidAttribute("Policy statement must apply to a single resource!");
            }
        }
        if (statements.isEmpty()
                || !statements.stream().map(PolicyElement::value).allMatch(JsonNode::isObject)) {
            throw SnsError.invalidAttribute("Policy: must have statements");
        }
    }

    /** A bare {@code *} is accepted, because no report shows that SNS refuses it. */
    private static boolean isInScope(PolicyElement element) {
        String action = element.value().asString("");
        return action.equals("*")
                || (action.regionMatches(true, 0, PREFIX, 0, PREFIX.length())
                        && isTopicAction(action.substring(PREFIX.length())));
    }
}
