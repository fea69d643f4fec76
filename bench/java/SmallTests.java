import static dev.polyqueue.junit.Events.sent;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import dev.polyqueue.junit.Polyqueue;
import dev.polyqueue.junit.PolyqueueTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Repeats the tutorial's first test on the server at POLYQUEUE_URL, and writes each time to the given report. */
class SmallTests {

    private static final int WARM_UP = 50;
    private static final int COUNTED = 30;
    private static final String BODY = "{\"id\": 42}";

    abstract static class WithPolyqueue {

        @RepeatedTest(WARM_UP + COUNTED)
        void sendAndCheck(Polyqueue polyqueue) {
            try (SqsClient sqs = SqsClient.create()) {
                sqs.sendMessage(send -> send.queueUrl(polyqueue.queueUrl("orders")).messageBody(BODY));
            }
            polyqueue.expect(sent("orders").field("id", 42));
        }
    }

    @PolyqueueTest(queues = "two.yaml")
    static class Two extends WithPolyqueue {}

    @PolyqueueTest(queues = "twenty.yaml")
    static class Twenty extends WithPolyqueue {}

    /** The SDK's share: a new client and one send, to an existing queue. */
    static class Alone {

        private static final String QUEUE =
                newClient().createQueue(queue -> queue.queueName("alone")).queueUrl();

        private static SqsClient newClient() {
            return SqsClient.builder()
                    .endpointOverride(URI.create(System.getenv("POLYQUEUE_URL")))
                    .region(Region.US_EAST_1)
                    .credentialsProvider(() -> AwsBasicCredentials.create("any", "any"))
                    .build();
        }

        @RepeatedTest(WARM_UP + COUNTED)
        void send() {
            try (SqsClient sqs = newClient()) {
                sqs.sendMessage(send -> send.queueUrl(QUEUE).messageBody(BODY));
            }
        }
    }

    static void main(String[] args) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.addAll(time("two", Two.class));
        lines.addAll(time("alone", Alone.class));
        lines.addAll(time("twenty", Twenty.class));
        Files.write(Path.of(args[0]), lines);
    }

    /** From the end of one test to the end of the next, because JUnit reports a start after the account's creation. */
    private static List<String> time(String shape, Class<?> tests) {
        List<Long> ends = new ArrayList<>();
        TestExecutionListener clock = new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                result.getThrowable().ifPresent(Throwable::printStackTrace);
                if (test.isTest() && result.getThrowable().isEmpty()) {
                    ends.add(System.nanoTime());
                }
            }
        };
        LauncherFactory.create().execute(request().selectors(selectClass(tests)).build(), clock);
        if (ends.size() < WARM_UP + COUNTED) {
            throw new IllegalStateException("A test has failed in " + tests.getSimpleName());
        }
        return IntStream.range(WARM_UP, ends.size())
                .mapToObj(i -> shape + " " + (ends.get(i) - ends.get(i - 1)) / 1e6)
                .toList();
    }
}
