package dev.polyqueue.api.openapi;

import java.util.Set;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/** Provides the queue and the topic as the document's introduction says, and receipt handles from earlier responses. */
final class MnsJsonStory extends Story {

    private static final Set<String> SETUP = Set.of("CreateQueue", "SetQueueAttributes", "CreateTopic");

    private final Caller caller;

    MnsJsonStory(Caller caller) {
        this.caller = caller;
    }

    @Override
    void prepare(Operation operation) {
        if (operation.id().equals("SendMessage")) {
            Document.of(ApiDocument.MNS).operations().stream()
                    .filter(xml -> SETUP.contains(xml.id()))
                    .forEach(xml -> caller.send(xml, xml.examples().get(0), UnaryOperator.identity()));
        }
    }

    @Override
    void learnFrom(Operation operation, Operation.Example example, Answer answer) {
        switch (operation.id()) {
            case "ReceiveMessage" -> know("2-receipt-handle-of-a-message", handle(answer.json()));
            case "ChangeMessageVisibility" -> know("2-its-next-receipt-handle", handle(answer.json()));
            case "BatchReceiveMessage" -> {
                know("2-receipt-handle-of-another-message", handle(answer.json().at("/Messages/0")));
                know("2-receipt-handle-of-a-third-message", handle(answer.json().at("/Messages/1")));
            }
            default -> {
                // the response contains nothing that is needed later
            }
        }
    }

    private static String handle(JsonNode message) {
        return message.required("ReceiptHandle").stringValue();
    }
}
