package dev.polyqueue.api.openapi;

import dev.polyqueue.provisioning.SdkClients;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Provides the queue of the mapping, and the mapping's UUID. The server must have an endpoint for all functions. */
final class LambdaStory extends Story {

    private static final String CREATE = "CreateEventSourceMapping";

    private final Caller caller;

    LambdaStory(Caller caller) {
        this.caller = caller;
    }

    @Override
    void prepare(Operation operation) {
        if (operation.id().equals(CREATE)) {
            try (SqsClient sqs = SdkClients.sqs(caller.server(), "test", "us-east-1")) {
                sqs.createQueue(request -> request.queueName("invoices"));
            }
        }
    }

    @Override
    void learnFrom(Operation operation, Operation.Example example, Answer answer) {
        if (operation.id().equals(CREATE)) {
            know("uuid-of-a-mapping", answer.json().get("UUID").stringValue());
        }
    }
}
