package dev.polyqueue.api.aws.sqs.policy;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request that a policy decides about.
 *
 * @param account the account of the caller
 * @param name the name of the caller, which policies can name as a user of its account
 * @param action such as {@code sqs:SendMessage}
 * @param resource the ARN of the queue
 * @param conditionKeys returns the value of a condition key, given in lower case, or null if the request has none
 */
public record Requester(
        String account,
        String name,
        String action,
        String resource,
        Function<String, @Nullable String> conditionKeys) {}
