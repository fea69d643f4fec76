package dev.polyqueue.api.oci.filter;

import static dev.polyqueue.api.NearMiss.quote;

import dev.polyqueue.api.NearMiss;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Explains why a condition does not select a message, by the attributes that are to blame. */
final class Mismatch {

    private final Attributes attributes;

    /** What is wrong with each attribute, by name. */
    private final Map<String, String> findings = new LinkedHashMap<>();

    private Mismatch(Attributes attributes) {
        this.attributes = attributes;
    }

    /** Returns a text such as {@code the attribute team is "sales"}. The condition must not select the message. */
    static String explain(Condition condition, Attributes attributes) {
        if (attributes.user().isEmpty()) {
            return "the message has no attributes";
        }
        Mismatch mismatch = new Mismatch(attributes);
        mismatch.blame(condition, true);
        return String.join("; ", mismatch.findings.values());
    }

    /** @param wanted the result that the condition needs for the whole filter to match */
    private void blame(Condition condition, boolean wanted) {
        if (condition.selects(attributes) == wanted) {
            return;
        }
        switch (condition) {
            case Condition.Not(Condition part) -> blame(part, !wanted);
            case Condition.Junction junction -> {
                for (Condition part : junction.parts()) {
                    blame(part, wanted);
                }
            }
            case Condition.OnAttribute test ->
                findings.merge(test.key(), finding(test, wanted), (first, next) -> NearMiss.isIn(first) ? first : next);
        }
    }

    private String finding(Condition.OnAttribute test, boolean wanted) {
        String subject = "the attribute " + quote(test.key());
        Attribute attribute = attributes.find(test.key());
        if (attribute == null) {
            List<String> names = attributes.user().stream().map(Attribute::name).toList();
            return subject + " is missing" + NearMiss.ofAttribute(test.key(), names);
        }
        String value = attribute.text();
        return subject + " is \"" + quote(value) + '"' + (wanted ? test.nearMiss(value) : "");
    }
}
