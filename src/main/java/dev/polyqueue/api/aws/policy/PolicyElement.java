package dev.polyqueue.api.aws.policy;

import dev.polyqueue.api.aws.protocol.Json;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;

/**
 * An access policy or a part of one. It refuses nothing, because SQS and SNS have different rules and errors.
 *
 * @param parent null for the whole policy
 * @param name a member's name, or a position in a list
 */
public record PolicyElement(@Nullable PolicyElement parent, String name, JsonNode value) {

    public static PolicyElement of(JsonNode policy) {
        return new PolicyElement(null, "", policy);
    }

    /** @throws tools.jackson.core.JacksonException if the text is not JSON, or is too large */
    public static PolicyElement parse(String json, StreamReadFeature... features) {
        return of(Json.readTreeWithoutNulls(json, features));
    }

    public boolean exists() {
        return !value.isMissingNode();
    }

    /** The member with this name, which need not exist. */
    public PolicyElement get(String member) {
        return new PolicyElement(this, member, value.path(member));
    }

    /** The member with this name, or else its negation, such as {@code NotAction}. */
    public PolicyElement getOrNegation(String member) {
        return get(value.has(member) ? member : "Not" + member);
    }

    /** The members of an object. Other values have none. */
    public List<PolicyElement> members() {
        List<PolicyElement> members = new ArrayList<>();
        value.forEachEntry((member, content) -> members.add(new PolicyElement(this, member, content)));
        return members;
    }

    /** The values of a list. A single value stands for a list of one. */
    public List<PolicyElement> items() {
        if (!value.isArray()) {
            return exists() ? List.of(this) : List.of();
        }
        List<PolicyElement> items = new ArrayList<>();
        value.forEach(item -> items.add(new PolicyElement(this, Integer.toString(items.size()), item)));
        return items;
    }
}
