package dev.polyqueue.api.aws.sqs.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.aws.sqs.conformance.RawSqs.Answer;
import dev.polyqueue.testing.LogCapture;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.TestServer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;

/**
 * The log explains a queue that is missing only in the client's region. A server limits these lines, so the tests avoid
 * the busy default server, and repeat their requests. It explains requests in order, so each test makes those that must
 * log nothing first.
 */
class WrongRegionIT {

    private static final String HOME = "ap-south-2";
    private static final String ELSEWHERE = "eu-west-1";

    @RegisterExtension
    final LogCapture log = new LogCapture(Class.forName("dev.polyqueue.api.aws.sqs.queue.WrongRegionLog"));

    private final String prefix = Sqs.newName() + "-";

    WrongRegionIT() throws ClassNotFoundException {}

    @Test
    void theLogNamesBothRegionsHoweverTheRequestNamesTheQueue() {
        String account = "109000000001";
        RawSqs http = new RawSqs(SharedServer.LIMITED.get());
        for (String name : List.of("name", "url", "path", "peek", "arn", "foreign")) {
            http.as(account, HOME).form("/", "Action=CreateQueue&QueueName=" + prefix + name);
        }
        RawSqs.Caller lost = http.as(account, ELSEWHERE);
        RawSqs.Caller stranger = http.as("109000000002", ELSEWHERE);
        String path = "/" + account + "/" + prefix;

        await().untilAsserted(() -> {
            isMissing(lost.form("/", "Action=GetQueueUrl&QueueName=" + prefix + "nowhere"));
            isMissing(stranger.form("/", "Action=GetQueueUrl&QueueName=" + prefix + "foreign"));
            isMissing(stranger.form(path + "foreign", "Action=ReceiveMessage"));

            isMissing(lost.form("/", "Action=GetQueueUrl&QueueName=" + prefix + "name"));
            isMissing(lost.form(path + "url", "Action=SendMessage&MessageBody=hi"));
            isMissing(http.as(account, HOME).form("/queue/" + ELSEWHERE + path + "path", "Action=ReceiveMessage"));
            isMissing(lost.form("/_aws/sqs/messages", "QueueUrl=" + path + "peek"));
            String arn = "arn:aws:sqs:%s:%s:%sarn".formatted(HOME, account, prefix);
            assertThat(lost.form("/", "Action=ListMessageMoveTasks&SourceArn=" + arn)
                            .xml("Code"))
                    .isEqualTo("ResourceNotFoundException");

            assertThat(explainedQueues()).containsOnly("name", "url", "path", "peek", "arn");
        });

        assertThat(log.lines())
                .contains("INFO A request in eu-west-1 did not find the SQS queue " + prefix + "name, but account"
                        + " 109000000001 has one in ap-south-2. Use that region in the client and its queue URL, or"
                        + " create the queue in eu-west-1 (in a queue file, set its region). To let all clients use"
                        + " one region, set POLYQUEUE_AWS_REGION to ap-south-2 and POLYQUEUE_AWS_ONE_REGION to true");
    }

    @Test
    void anArnInTheWrongRegionIsExplainedUnlessBothRegionsHaveTheQueue() {
        String account = "109000000003";
        RawSqs http = new RawSqs(SharedServer.LIMITED.get());
        RawSqs.Caller home = http.as(account, HOME);
        home.form("/", "Action=CreateQueue&QueueName=" + prefix + "one");
        home.form("/", "Action=CreateQueue&QueueName=" + prefix + "both");
        http.as(account, ELSEWHERE).form("/", "Action=CreateQueue&QueueName=" + prefix + "both");

        await().untilAsserted(() -> {
            for (String name : List.of("both", "one")) {
                String arn = "arn:aws:sqs:%s:%s:%s".formatted(ELSEWHERE, account, prefix + name);
                assertThat(home.form("/", "Action=ListMessageMoveTasks&SourceArn=" + arn)
                                .xml("Code"))
                        .isEqualTo("ResourceNotFoundException");
            }

            assertThat(explainedQueues()).containsOnly("one");
        });
    }

    private static void isMissing(Answer answer) {
        assertThat(answer.xml("Message")).isEqualTo("The specified queue does not exist for this wsdl version.");
    }

    @Test
    void onlyACallerThatMayUseTheQueueGetsALine() {
        TestServer server = SharedServer.WITH_RIGHTS.get();
        String forbidden = prefix + "forbidden";
        String allowed = "team-" + prefix + "allowed";
        try (SqsClient owner = Sqs.client(server, "OWNER", HOME);
                SqsClient team = Sqs.client(server, "TEAM", ELSEWHERE);
                SqsClient manager = Sqs.client(server, "MANAGER", ELSEWHERE);
                SqsClient stranger = Sqs.client(server, "STRANGER", ELSEWHERE)) {
            String url = owner.createQueue(queue -> queue.queueName(forbidden)).queueUrl();
            owner.createQueue(queue -> queue.queueName(allowed));

            await().untilAsserted(() -> {
                assertThatThrownBy(() -> manager.getQueueUrl(queue -> queue.queueName(forbidden)))
                        .hasMessageContaining("not authorized");
                for (SqsClient client : List.of(team, stranger)) {
                    assertThatThrownBy(() -> client.receiveMessage(queue -> queue.queueUrl(url)))
                            .isInstanceOf(QueueDoesNotExistException.class);
                }
                assertThatThrownBy(() -> team.getQueueUrl(queue -> queue.queueName(allowed)))
                        .isInstanceOf(QueueDoesNotExistException.class);

                assertThat(explainedQueues()).containsOnly("allowed");
            });
        }
    }

    /** This test's queues in the log, without their prefix. */
    private List<String> explainedQueues() {
        return log.lines().stream()
                .filter(line -> line.contains(prefix))
                .map(line -> line.substring(line.indexOf(prefix) + prefix.length(), line.indexOf(',')))
                .toList();
    }
}
