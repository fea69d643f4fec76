import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.amazon.sqs.javamessaging.ProviderConfiguration;
import com.amazon.sqs.javamessaging.SQSConnectionFactory;
import dev.polyqueue.junit.PolyqueueTest;
import io.awspring.cloud.autoconfigure.core.AwsAutoConfiguration;
import io.awspring.cloud.autoconfigure.core.CredentialsProviderAutoConfiguration;
import io.awspring.cloud.autoconfigure.core.RegionProviderAutoConfiguration;
import io.awspring.cloud.autoconfigure.sqs.SqsAutoConfiguration;
import io.awspring.cloud.sqs.annotation.SqsListener;
import io.awspring.cloud.sqs.operations.SqsTemplate;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * Times tests whose consumers poll for 20 seconds, with the client at POLYQUEUE_URL, or else at AWS_ENDPOINT_URL. Each
 * test starts and stops its consumer, and in Spring the whole context.
 */
class ConsumerTests {

    /** As in an exact check, so that the consumer is polling again when the test ends. */
    private static final long PAUSE_MILLIS = 200;

    private static void awaitConsumer(CountDownLatch handled) throws InterruptedException {
        assertTrue(handled.await(1, TimeUnit.MINUTES));
        Thread.sleep(PAUSE_MILLIS);
    }

    @ImportAutoConfiguration({
        RegionProviderAutoConfiguration.class,
        CredentialsProviderAutoConfiguration.class,
        AwsAutoConfiguration.class,
        SqsAutoConfiguration.class
    })
    static class Application {

        final CountDownLatch handled = new CountDownLatch(1);

        @SqsListener(value = "${bench.queue}", pollTimeoutSeconds = "${bench.poll}")
        void handle(String body) {
            handled.countDown();
        }
    }

    @SpringJUnitConfig(Application.class)
    @DirtiesContext
    static class Spring {

        @Test
        void handlesAMessage(@Autowired SqsTemplate sqs, @Autowired Application application) throws Exception {
            sqs.send(System.getProperty("bench.queue"), "42");
            awaitConsumer(application.handled);
        }
    }

    /** The library always polls for 20 seconds. */
    static class Jms {

        final SqsClient sqs = SqsClient.create();
        final CountDownLatch handled = new CountDownLatch(1);
        String url;
        Connection connection;

        @BeforeEach
        void start() throws JMSException {
            String name = System.getProperty("bench.queue");
            url = sqs.createQueue(queue -> queue.queueName(name)).queueUrl();
            connection = new SQSConnectionFactory(new ProviderConfiguration(), sqs).createConnection();
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            session.createConsumer(session.createQueue(name)).setMessageListener(_ -> handled.countDown());
            connection.start();
        }

        @AfterEach
        void stop() throws JMSException {
            connection.close();
            sqs.close();
        }

        @Test
        void handlesAMessage() throws InterruptedException {
            sqs.sendMessage(send -> send.queueUrl(url).messageBody("42"));
            awaitConsumer(handled);
        }
    }

    @PolyqueueTest
    static class SpringWithPolyqueue extends Spring {}

    @PolyqueueTest
    static class JmsWithPolyqueue extends Jms {}

    /** Loads the classes that the JMS test shares with any other. */
    static class WarmUp {

        @Test
        void createsAQueue() {
            try (SqsClient sqs = SqsClient.create()) {
                sqs.createQueue(queue -> queue.queueName(System.getProperty("bench.queue")));
            }
        }
    }

    @PolyqueueTest
    static class WarmUpWithPolyqueue extends WarmUp {}

    static void main(String[] args) throws IOException {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.WARN);
        boolean isPolyqueue = System.getenv("POLYQUEUE_URL") != null;
        Class<?> spring = isPolyqueue ? SpringWithPolyqueue.class : Spring.class;
        time(spring, 1);
        time(isPolyqueue ? WarmUpWithPolyqueue.class : WarmUp.class, 1);
        Class<?> jms = isPolyqueue ? JmsWithPolyqueue.class : Jms.class;
        Files.write(Path.of(args[0]), List.of("spring " + time(spring, 20), "jms " + time(jms, 20)));
        System.exit(0); // the frameworks leave threads behind
    }

    /** Returns the milliseconds. */
    private static double time(Class<?> test, int pollSeconds) {
        System.setProperty("bench.queue", UUID.randomUUID().toString());
        System.setProperty("bench.poll", Integer.toString(pollSeconds));
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        long start = System.nanoTime();
        LauncherFactory.create().execute(request().selectors(selectClass(test)).build(), results);
        double millis = (System.nanoTime() - start) / 1e6;
        if (results.getSummary().getTestsSucceededCount() != 1 || results.getSummary().getTotalFailureCount() > 0) {
            results.getSummary().printFailuresTo(new PrintWriter(System.err, true));
            System.exit(1);
        }
        return millis;
    }
}
