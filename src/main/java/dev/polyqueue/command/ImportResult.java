package dev.polyqueue.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Adds up the server's answers to the parts of an import. */
final class ImportResult {

    /** More would need memory in proportion to the file. Standard error gets them all. */
    private static final int MAX_REFUSALS = 1_000;

    private static final Map<String, String> DIFFERENCES = Map.of(
            "receiveCount", "Receive count reset",
            "deadLetterSource", "Dead letter's source dropped, so it cannot be redriven",
            "attributeType", "Attribute type changed to the closest one",
            "traceContext", "Trace context dropped",
            "delayShortened", "Delay shortened to the maximum",
            "bodyNotDecoded", "Body not decoded, because it is not Base64-encoded text",
            "emptyAttribute", "Empty attribute dropped",
            "attributeRenamed", "Attribute renamed",
            "groupRenamed", "Message group renamed");

    private final long selected;
    private final ArrayNode refusals = JsonNodeFactory.instance.arrayNode();
    private final Set<String> leftOut = new TreeSet<>();
    private final Map<String, Long> differences = new TreeMap<>();
    private long sent;
    private long refused;

    /** @param selected how many messages the file has */
    ImportResult(long selected) {
        this.selected = selected;
    }

    long refused() {
        return refused;
    }

    /**
     * Returns a sentence for each refused line.
     *
     * @param offset the number of lines before the part
     */
    List<String> add(JsonNode answer, long offset) {
        sent += answer.path("sent").asLong();
        answer.path("leftOut").forEach(field -> leftOut.add(field.asString()));
        for (JsonNode each : answer.path("differences")) {
            differences.merge(
                    each.path("kind").asString(), each.path("messages").asLong(), Long::sum);
        }
        List<String> sentences = new ArrayList<>();
        for (JsonNode refusal : answer.path("refusals")) {
            long line = offset + refusal.path("line").asLong();
            String reason = refusal.path("message").asString();
            sentences.add("Line " + line + ": " + reason);
            if (++refused <= MAX_REFUSALS) {
                refusals.addObject().put("line", line).put("message", reason);
            }
        }
        return sentences;
    }

    /** Such as "Imported 2 of 3 messages". */
    String summary() {
        return "Imported " + sent + " of " + Words.count(selected, "message");
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(summary() + "."));
        differences.forEach((kind, messages) ->
                lines.add(DIFFERENCES.getOrDefault(kind, kind) + ": " + Words.count(messages, "message")));
        if (!leftOut.isEmpty()) {
            lines.add("Dropped, because this queue does not support it: " + String.join(", ", leftOut));
        }
        return lines;
    }

    ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("selected", selected).put("sent", sent).put("refused", refused).set("refusals", refusals);
        leftOut.forEach(json.putArray("leftOut")::add);
        ArrayNode kinds = json.putArray("differences");
        differences.forEach(
                (kind, messages) -> kinds.addObject().put("kind", kind).put("messages", messages));
        return json;
    }
}
