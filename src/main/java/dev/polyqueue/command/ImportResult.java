package dev.polyqueue.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Adds up the server's answers to the parts of an import, or of its check. */
final class ImportResult {

    private static final int MAX_REASONS = 5;

    private final Map<String, ObjectNode> refusals = new LinkedHashMap<>();
    private final Map<String, ObjectNode> differences = new LinkedHashMap<>();
    private final Set<String> leftOut = new TreeSet<>();
    private long selected;
    private long sent;
    private long refused;

    long selected() {
        return selected;
    }

    long sent() {
        return sent;
    }

    long refused() {
        return refused;
    }

    void add(JsonNode answer) {
        selected += answer.path("selected").asLong(0);
        sent += answer.path("sent").asLong(0);
        refused += answer.path("refused").asLong(0);
        answer.path("leftOut").forEach(field -> leftOut.add(field.asString()));
        answer.path("differences").forEach(each -> add(differences, "kind", each));
        for (JsonNode each : answer.path("refusals")) {
            if (refusals.size() < MAX_REASONS
                    || refusals.containsKey(each.path("message").asString())) {
                add(refusals, "message", each);
            }
        }
    }

    private static void add(Map<String, ObjectNode> totals, String key, JsonNode count) {
        totals.merge(
                count.path(key).asString(),
                (ObjectNode) count,
                (total, more) -> total.put("messages", messages(total) + messages(more)));
    }

    private static long messages(JsonNode count) {
        return count.path("messages").asLong();
    }

    /** What the messages lose. */
    List<String> differences() {
        List<String> lines = new ArrayList<>();
        for (JsonNode each : differences.values()) {
            lines.add(each.path("text").asString() + ": " + Words.count(messages(each), "message"));
        }
        if (!leftOut.isEmpty()) {
            lines.add("Dropped, because this queue does not support it: " + String.join(", ", leftOut));
        }
        return lines;
    }

    /** A line for each of the first reasons. */
    String refusals() {
        List<String> lines = new ArrayList<>();
        long others = refused;
        for (JsonNode each : refusals.values()) {
            others -= messages(each);
            lines.add(each.path("place").asString()
                    + (messages(each) > 1 ? " and " + (messages(each) - 1) + " more" : "") + ": "
                    + each.path("message").asString());
        }
        if (others > 0) {
            lines.add("And " + others + " more, for other reasons.");
        }
        return String.join("\n", lines);
    }

    /** @param total how many messages the check has selected */
    ObjectNode json(long total) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("selected", total).put("sent", sent).put("refused", refused);
        refusals.values().forEach(json.putArray("refusals")::add);
        leftOut.forEach(json.putArray("leftOut")::add);
        differences.values().forEach(json.putArray("differences")::add);
        return json;
    }
}
