package dev.polyqueue.security.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.api.aws.sns.conformance.Sns;
import dev.polyqueue.testing.SharedServer;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** A redrive policy works only while the key that set it may send to the dead-letter queue. */
class RedrivePolicyRightsIT {

    private static final Map<String, String> DENY_TEAM = Map.of("Policy", """
            {"Statement":[{"Effect":"Deny","Action":"sqs:SendMessage","Resource":"*",
              "Principal":{"AWS":"arn:aws:iam::000000000000:user/TEAM"}}]}""");

    private final SqsClient owner = Sns.on(SharedServer.WITH_RIGHTS.get(), "OWNER").sqs;
    private final SqsClient team = Sns.on(SharedServer.WITH_RIGHTS.get(), "TEAM").sqs;
    private final String targetName = "team-" + Sns.newName();
    private final Map<String, String> redrive = Map.of(
            "RedrivePolicy",
            "{\"deadLetterTargetArn\":\"arn:aws:sqs:%s:000000000000:%s\",\"maxReceiveCount\":1}"
                    .formatted(Sns.REGION, targetName));
    private String source;
    private String target;

    @BeforeEach
    void createQueues() {
        target = create(team, targetName, Map.of());
        source = create(team, "team-" + Sns.newName(), redrive);
        team.sendMessage(request -> request.queueUrl(source).messageBody("poison"));
        assertThat(canReceive(source)).isTrue();
    }

    private static String create(SqsClient caller, String name, Map<String, String> attributes) {
        return caller.createQueue(request -> request.queueName(name).attributesWithStrings(attributes))
                .queueUrl();
    }

    private static void set(SqsClient caller, String queue, Map<String, String> attributes) {
        caller.setQueueAttributes(request -> request.queueUrl(queue).attributesWithStrings(attributes));
    }

    private boolean canReceive(String queue) {
        return !owner.receiveMessage(request -> request.queueUrl(queue).visibilityTimeout(0))
                .messages()
                .isEmpty();
    }

    private void assertMoves(boolean expected) {
        assertThat(canReceive(source)).isEqualTo(!expected);
        assertThat(canReceive(target)).isEqualTo(expected);
    }

    @Test
    void deadLettersDoNotEnterANewQueueThatDeniesTheKey() {
        team.deleteQueue(request -> request.queueUrl(target));
        create(owner, targetName, DENY_TEAM);
        assertMoves(false);

        set(owner, target, Map.of("Policy", ""));
        assertMoves(true);
    }

    @Test
    void anotherKeyTakesAPolicyOverOnlyBySettingIt() {
        set(team, source, redrive);
        set(owner, target, DENY_TEAM);
        set(owner, source, Map.of("DelaySeconds", "1"));
        assertMoves(false);

        set(owner, source, redrive);
        assertMoves(true);
        assertThat(team.getQueueAttributes(request -> request.queueUrl(source).attributeNames(QueueAttributeName.ALL))
                        .attributesAsStrings())
                .doesNotContainKeys("Owner", "aws:sourceip");
    }
}
