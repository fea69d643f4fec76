package dev.polyqueue.api.aws.policy;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request to evaluate against a policy.
 *
 * @param account the caller's account; null for an AWS service
 * @param name the caller's IAM user name, or the service name
 * @param action such as {@code sqs:SendMessage}
 * @param resource the ARN of the queue or the topic
 * @param conditionKeys returns the value of a condition key, given in lower case, or null if the request has none
 */
public record Requester(
        @Nullable String account,
        String name,
        String action,
        String resource,
        Function<String, @Nullable String> conditionKeys) {

    /** @param name such as {@code sns.amazonaws.com} */
    public static Requester service(
            String name, String action, String resource, Function<String, @Nullable String> conditionKeys) {
        return new Requester(null, name, action, resource, conditionKeys);
    }

    boolean isService() {
        return account == null;
    }
}
