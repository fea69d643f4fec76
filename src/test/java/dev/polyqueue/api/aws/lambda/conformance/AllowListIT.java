package dev.polyqueue.api.aws.lambda.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.testing.Contract;
import dev.polyqueue.testing.Contract.Evidence;
import dev.polyqueue.testing.FunctionEndpoint;
import dev.polyqueue.testing.SharedServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import software.amazon.awssdk.services.lambda.LambdaClient;

/** A server with keys and no {@code POLYQUEUE_PUSH_HOSTS}, which may not even call its own machine. */
@Contract(
        value = {"7", "8.10"},
        evidence = Evidence.ASSUMED)
@ExtendWith(OutputCaptureExtension.class)
@ResourceLock(Resources.SYSTEM_OUT)
class AllowListIT {

    private final Sns aws = Sns.on(SharedServer.SIGNED.get(), "123456789012");
    private final FunctionEndpoint endpoint = new FunctionEndpoint();
    private final String function = Sns.newName();

    @BeforeEach
    void declareFunction() {
        aws.server
                .bean(FunctionService.class)
                .createFunction(
                        new FunctionKey(aws.account, Sns.REGION, function),
                        new FunctionDefinition(endpoint.url(), null, null, false));
    }

    @AfterEach
    void close() {
        endpoint.close();
    }

    @Test
    void aMappingToAForbiddenHostOpensNoConnectionKeepsItsMessagesAndNamesTheSetting(CapturedOutput log) {
        String queue = aws.queue();
        aws.sqs.sendMessage(request -> request.queueUrl(aws.url(queue)).messageBody("kept"));
        try (LambdaClient lambda = Management.client(aws.server, aws.account, Sns.REGION)) {
            String uuid = lambda.createEventSourceMapping(
                            request -> request.functionName(function).eventSourceArn(queue))
                    .uuid();

            awaitWarning(log, function);
            lambda.deleteEventSourceMapping(request -> request.uuid(uuid));
        }

        await().until(() -> aws.bodies(queue), List.of("kept")::equals);
        assertThat(endpoint.connections()).isZero();
    }

    @Test
    void aSubscriptionOpensNoConnectionToAForbiddenHostAndNamesTheSetting(CapturedOutput log) {
        String topic = aws.topic();
        aws.subscribe(
                topic,
                "lambda",
                "arn:aws:lambda:%s:%s:function:%s".formatted(Sns.REGION, aws.account, function),
                Map.of());

        aws.publish(topic, "news");

        awaitWarning(log, Sns.nameOf(topic));
        aws.client.deleteTopic(request -> request.topicArn(topic));
        assertThat(endpoint.connections()).isZero();
    }

    private static void awaitWarning(CapturedOutput log, String subject) {
        await().until(() ->
                log.getAll().lines().anyMatch(line -> line.contains(subject) && line.contains("POLYQUEUE_PUSH_HOSTS")));
    }
}
