package dev.polyqueue.platform.openapi;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Replaces placeholders in the examples of a document with values from earlier responses, such as receipt handles. Like
 * Swagger UI, it follows the document's {@code x-placeholders}. Subclasses add what a user has to do by hand.
 */
class Story {

    final Caller caller;

    private final Map<String, String> known = new LinkedHashMap<>();

    /** The operation that provided each value. Its later examples may use other queues, so they don't replace it. */
    private final Map<String, String> origins = new HashMap<>();

    Story(Caller caller) {
        this.caller = caller;
    }

    static Story of(ApiDocument document, Caller caller) {
        return switch (document) {
            case SQS, OCI_QUEUE, MNS, MNS_MANAGEMENT -> new Story(caller);
            case SNS -> new SnsStory(caller);
            case LAMBDA -> new LambdaStory(caller);
            case MNS_JSON -> new MnsJsonStory(caller);
            case CONSOLE, TEST_TOOLS, SERVER -> new AdminStory(caller);
        };
    }

    /** Called before the examples of an operation are sent. */
    void prepare(Operation operation) {}

    /** Called with the response to every example that the server must accept. */
    void learnFrom(Operation operation, Operation.Example example, Answer answer) {
        operation.document().placeholders().forEachEntry((placeholder, sources) -> {
            for (JsonNode source : sources) {
                String origin = source.get("operation").stringValue();
                if (origin.equals(operation.id()) && !origin.equals(origins.get(placeholder))) {
                    String value = valueOf(source, operation, answer);
                    if (!value.isEmpty()) {
                        known.put(placeholder, value);
                        origins.put(placeholder, origin);
                    }
                }
            }
        });
    }

    private String valueOf(JsonNode source, Operation operation, Answer answer) {
        String pointer = source.path("pointer").asString("");
        if (!source.has("header")) {
            return answer.value(operation).at(pointer).asString("");
        }
        String header = answer.header(source.get("header").stringValue());
        if (!source.has("lookup")) {
            return header;
        }
        Operation lookup = operation.document().operation(source.get("lookup").stringValue());
        return caller.send(lookup, lookup.examples().get(0), parameter -> header)
                .json()
                .at(pointer)
                .asString("");
    }

    final void know(String madeUp, String real) {
        known.putIfAbsent(madeUp, real);
    }

    /** Replaces all known placeholders. */
    final String fill(String text) {
        String filled = text;
        for (Map.Entry<String, String> entry : known.entrySet()) {
            filled = filled.replace(entry.getKey(), entry.getValue());
        }
        return filled;
    }
}
