package dev.polyqueue.api.aws.sqs.policy;

import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.policy.PolicyElement;
import java.util.ArrayList;
import java.util.List;

/**
 * The error for an invalid policy. Clients get only SQS's text; the path and the rule are for reporting errors in queue
 * files.
 */
public final class InvalidPolicyException extends AwsException {

    private final List<String> path = new ArrayList<>();
    private final String rule;

    /** @param rule the violated rule, such as {@code must be a string} */
    InvalidPolicyException(AwsException error, PolicyElement element, String rule) {
        super(error);
        for (PolicyElement step = element; step.parent() != null; step = step.parent()) {
            path.addFirst(step.name());
        }
        this.rule = rule;
    }

    /** The path to the invalid element: names of members and positions in lists. Empty for the whole policy. */
    public List<String> path() {
        return path;
    }

    /**
     * Describes the mistake, to be appended to the name of the policy: {@code .Statement[0].Sid must be a string}.
     */
    public String explanation() {
        StringBuilder text = new StringBuilder();
        for (String step : path) {
            boolean position = !step.isEmpty() && step.chars().allMatch(Character::isDigit);
            text.append(position ? "[" + step + "]" : "." + step);
        }
        return text.append(' ').append(rule).toString();
    }
}
