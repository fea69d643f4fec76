package dev.polyqueue.api.openapi;

import tools.jackson.databind.JsonNode;

/** Provides receipt handles and the handle of a move task. */
final class SqsStory extends Story {

    @Override
    void prepare(Operation operation) {}

    @Override
    void learnFrom(Operation operation, Operation.Example example, Answer answer) {
        if (operation.id().equals("ReceiveMessage") && example.name().equals("many")) {
            JsonNode messages = answer.json().get("Messages");
            know(
                    "receipt-handle-of-a-message",
                    messages.get(0).get("ReceiptHandle").stringValue());
            know(
                    "receipt-handle-of-another-message",
                    messages.get(1).get("ReceiptHandle").stringValue());
        } else if (operation.id().equals("StartMessageMoveTask")) {
            know("handle-of-a-move-task", answer.json().get("TaskHandle").stringValue());
        }
    }
}
