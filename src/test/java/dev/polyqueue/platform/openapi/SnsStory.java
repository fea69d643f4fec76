package dev.polyqueue.platform.openapi;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.provisioning.SdkClients;
import java.util.UUID;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Provides the token of a confirmation. */
final class SnsStory extends Story {

    private static final String TOPIC = "arn:aws:sns:us-east-1:000000000000:order-events";
    private static final String OTHER_ACCOUNT = "111122223333";
    private static final int WAIT_SECONDS = 20;

    SnsStory(Caller caller) {
        super(caller);
    }

    /** The queue of another account has to confirm its subscription. */
    @Override
    void prepare(Operation operation) {
        if (!operation.id().equals("ConfirmSubscription")) {
            return;
        }
        try (SqsClient sqs = SdkClients.sqs(caller.server(), OTHER_ACCOUNT, "us-east-1");
                SnsClient sns = Sns.client(caller.server(), "test", "secret", "us-east-1")) {
            String name = UUID.randomUUID().toString();
            String queue = sqs.createQueue(request -> request.queueName(name)).queueUrl();
            sns.subscribe(request -> request.topicArn(TOPIC)
                    .protocol("sqs")
                    .endpoint("arn:aws:sqs:us-east-1:" + OTHER_ACCOUNT + ":" + name));
            sqs.receiveMessage(request -> request.queueUrl(queue).waitTimeSeconds(WAIT_SECONDS))
                    .messages()
                    .forEach(this::learnFrom);
            sqs.deleteQueue(request -> request.queueUrl(queue));
        } catch (SdkException deleted) {
            // another client of the fuzzer has deleted the topic, so the placeholders stay
        }
    }

    private void learnFrom(Message message) {
        JsonNode confirmation = JsonMapper.shared().readTree(message.body());
        know("token-of-a-confirmation", confirmation.get("Token").stringValue());
    }
}
