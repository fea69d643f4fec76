package dev.polyqueue.api.openapi;

import java.util.LinkedHashMap;
import java.util.Map;

/** Replaces placeholders in the examples of a document with values from earlier responses, such as receipt handles. */
abstract class Story {

    private final Map<String, String> known = new LinkedHashMap<>();

    static Story of(ApiDocument document, Caller caller) {
        return switch (document) {
            case SQS -> new SqsStory();
            case SNS -> new SnsStory(caller);
            case LAMBDA -> new LambdaStory(caller);
            case OCI_QUEUE -> new OciStory(caller);
            case MNS, MNS_MANAGEMENT -> new MnsStory();
            case MNS_JSON -> new MnsJsonStory(caller);
            case CONSOLE, TEST_TOOLS, SERVER -> new AdminStory(caller);
        };
    }

    /** Called before the examples of an operation are sent. */
    abstract void prepare(Operation operation);

    /** Called with the response to every example that the server must accept. */
    abstract void learnFrom(Operation operation, Operation.Example example, Answer answer);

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
