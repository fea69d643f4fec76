package dev.polyqueue.platform.openapi;

import dev.polyqueue.provisioning.SdkClients;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Provides the mapping's queue. The server must have an endpoint for all functions. */
final class LambdaStory extends Story {

    private static final String CREATE = "CreateEventSourceMapping";

    LambdaStory(Caller caller) {
        super(caller);
    }

    @Override
    void prepare(Operation operation) {
        if (operation.id().equals(CREATE)) {
            try (SqsClient sqs = SdkClients.sqs(caller.server(), "test", "us-east-1")) {
                sqs.createQueue(request -> request.queueName("invoices"));
            }
        }
    }
}
