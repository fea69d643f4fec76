package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.engine.message.Attributes.Attribute;
import java.util.ArrayList;
import java.util.List;

/**
 * The message attributes that a receiver requests (contract section 4.4).
 *
 * @param filters names, {@code prefix.*}, or {@code All} or {@code *} for all attributes
 */
record AttributeSelection(List<String> filters) {

    private static final String PREFIX_END = ".*";

    /** The wanted attributes, in the given order. */
    List<Attribute> of(List<Attribute> attributes) {
        if (attributes.isEmpty() || filters.contains("All") || filters.contains("*")) {
            return attributes;
        }
        List<Attribute> chosen = new ArrayList<>(attributes.size());
        for (Attribute attribute : attributes) {
            if (isWanted(attribute.name())) {
                chosen.add(attribute);
            }
        }
        return chosen;
    }

    private boolean isWanted(String name) {
        for (String filter : filters) {
            if (filter.endsWith(PREFIX_END)
                    ? name.regionMatches(0, filter, 0, filter.length() - PREFIX_END.length())
                    : name.equals(filter)) {
                return true;
            }
        }
        return false;
    }
}
