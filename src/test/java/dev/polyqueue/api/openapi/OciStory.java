package dev.polyqueue.api.openapi;

import tools.jackson.databind.JsonNode;

/** Provides receipts and the OCIDs that the server has assigned. */
final class OciStory extends Story {

    private static final String QUEUE = "ocid1.queue.oc1.local." + "a".repeat(60);
    private static final String GROUP = "ocid1.queueconsumergroup.oc1.local." + "b".repeat(60);
    private static final String WORK = "ocid1.queueworkrequest.oc1.local." + "c".repeat(60);

    private final Caller caller;

    OciStory(Caller caller) {
        this.caller = caller;
    }

    @Override
    void prepare(Operation operation) {
        // each operation uses what earlier ones have left
    }

    @Override
    void learnFrom(Operation operation, Operation.Example example, Answer answer) {
        switch (operation.id()) {
            case "CreateQueue" -> {
                know(WORK, answer.header("opc-work-request-id"));
                know(QUEUE, created(operation.document(), answer));
            }
            case "CreateConsumerGroup" -> know(GROUP, created(operation.document(), answer));
            case "GetMessages" -> {
                know("receipt-of-a-message", receipt(answer));
                // the other message is in another channel, and a response has messages of one channel only
                know("receipt-of-another-message", receipt(caller.send(operation, example, this::fill)));
            }
            default -> {
                // the response contains nothing that is needed later
            }
        }
    }

    private String created(Document document, Answer answer) {
        Operation get = document.operations().stream()
                .filter(other -> other.id().equals("GetWorkRequest"))
                .findFirst()
                .orElseThrow();
        JsonNode work = caller.send(
                        get, get.examples().get(0), text -> text.replace(WORK, answer.header("opc-work-request-id")))
                .json();
        return work.get("resources").get(0).get("identifier").stringValue();
    }

    private static String receipt(Answer answer) {
        return answer.json().get("messages").get(0).get("receipt").stringValue();
    }
}
