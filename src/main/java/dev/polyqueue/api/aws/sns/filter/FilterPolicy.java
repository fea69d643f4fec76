package dev.polyqueue.api.aws.sns.filter;

import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.filter.Element;
import dev.polyqueue.api.aws.filter.EventPattern;
import dev.polyqueue.api.aws.filter.FilterDeadline;
import dev.polyqueue.api.aws.filter.InvalidPatternException;
import dev.polyqueue.api.aws.sns.JsonAttribute;
import dev.polyqueue.api.aws.sns.SnsError;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A compiled filter policy (contract section 6). Do not keep it: see {@link EventPattern#of}. Thread-safe.
 */
public final class FilterPolicy {

    private static final int MAX_BYTES = 256 * 1024;

    private final FilterPolicyScope scope;
    private final EventPattern pattern;

    private FilterPolicy(FilterPolicyScope scope, EventPattern pattern) {
        this.scope = scope;
        this.pattern = pattern;
    }

    /**
     * Compiles a policy, or finds it in the cache.
     *
     * @throws dev.polyqueue.api.aws.sns.InvalidAttributeException with the texts of contract section 6.2
     */
    public static FilterPolicy parse(String text, FilterPolicyScope scope) {
        try {
            return new FilterPolicy(scope, EventPattern.of(text, new SnsDialect(scope)));
        } catch (InvalidPatternException e) {
            throw invalid(e.reason());
        }
    }

    /**
     * Parses the JSON of a policy without compiling it.
     *
     * @throws dev.polyqueue.api.aws.sns.InvalidAttributeException if it is too large or not JSON
     */
    public static JsonNode document(String text) {
        if (Limits.utf8Length(text) > MAX_BYTES) {
            throw invalid("Filter policy can not be larger than 256 KB");
        }
        return JsonAttribute.parse("FilterPolicy", text);
    }

    /** @throws FilterDeadline.ExceededException if the time is up */
    public boolean matches(FilterInput message, FilterDeadline deadline) {
        Optional<Element> document = message.document(scope);
        deadline.check(); // even without a document, because compiling the policy took time
        return document.isPresent() && pattern.matches(document.get(), deadline);
    }

    /**
     * Says why a message does not match, such as {@code the attribute color is "red", but must match ["blue"]}. This is
     * slower than {@link #matches}, and meaningless for a message that matches.
     *
     * @throws FilterDeadline.ExceededException if the time is up
     */
    public String explainMismatch(FilterInput message, FilterDeadline deadline) {
        boolean body = scope == FilterPolicyScope.MESSAGE_BODY;
        return message.document(scope)
                .map(document -> pattern.explainMismatch(document, body, deadline))
                .orElse(body ? "the message is not a JSON object" : "the message has no attributes");
    }

    private static RuntimeException invalid(String reason) {
        return SnsError.invalidAttribute("FilterPolicy: " + reason);
    }
}
