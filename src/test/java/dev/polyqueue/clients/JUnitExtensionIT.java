package dev.polyqueue.clients;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.junit.Await;
import dev.polyqueue.junit.MessageEvent;
import dev.polyqueue.junit.PolyqueueExtension;
import dev.polyqueue.junit.PolyqueueTest;
import dev.polyqueue.testing.TestServer;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.OverLimitException;

class JUnitExtensionIT {

    @RegisterExtension
    static PolyqueueExtension polyqueue =
            new PolyqueueExtension(() -> URI.create(TestServer.shared().url()));

    private SqsClient sqs;
    private String orders;

    @BeforeEach
    void createQueue(PolyqueueTest test) {
        sqs = client(test);
        orders = sqs.createQueue(create -> create.queueName("orders")).queueUrl();
    }

    private static SqsClient client(PolyqueueTest test) {
        return SqsClient.builder()
                .endpointOverride(test.endpoint())
                .region(Region.of(test.region()))
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(test.accessKey(), test.secretKey())))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build();
    }

    private void send(String body) {
        sqs.sendMessage(send -> send.queueUrl(orders).messageBody(body));
    }

    private void receiveAndDelete() {
        for (Message message :
                sqs.receiveMessage(receive -> receive.queueUrl(orders)).messages()) {
            sqs.deleteMessage(delete -> delete.queueUrl(orders).receiptHandle(message.receiptHandle()));
        }
    }

    @Test
    void anEventIsAwaitedAndThenDescribed(PolyqueueTest test) {
        CompletableFuture<Void> consumer = CompletableFuture.runAsync(() -> {
            send("{\"id\":41}");
            receiveAndDelete();
            send("{\"id\":42,\"customer\":{\"emails\":[\"a@b.example\"]}}");
            receiveAndDelete();
        });

        test.await("orders").deleted(60, SECONDS).body("$.id", 42).body("$.customer.emails[0]", "a@b.example");
        test.await("orders").received(60, SECONDS).count(2);

        consumer.join();
    }

    @Test
    void anEventThatDoesNotComeIsExplained(PolyqueueTest test) {
        send("{\"id\":42}");
        test.await("orders").sent(60, SECONDS).body("$.id", "42");

        assertThatThrownBy(() -> test.await("orders").deleted(1, MILLISECONDS))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("waits in orders and was not received yet");
        assertThatThrownBy(() -> test.await("orders").sent(1, MILLISECONDS).body("$.id", "43"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("body.id is 42");
        assertThatThrownBy(() -> test.await("orders").sent(1, MILLISECONDS).body("id", "42"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("$.id");
    }

    @Test
    void eventsTellWhatHasHappened(PolyqueueTest test) {
        String body = "{\"text\":\"\\\"quoted\\\" \\\\ \u00e9\n\"}";
        sqs.sendMessage(send -> send.queueUrl(orders)
                .messageBody(body)
                .messageAttributes(Map.of(
                        "color",
                        MessageAttributeValue.builder()
                                .dataType("String")
                                .stringValue("red")
                                .build())));
        receiveAndDelete();

        assertThat(test.events()).extracting(MessageEvent::type).containsExactly("sent", "received", "deleted");
        MessageEvent received = test.events("orders", "received").get(0);
        assertThat(received.body()).isEqualTo(body);
        assertThat(received.attributes()).isEqualTo(Map.of("color", "red"));
        assertThat(received.receiveCount()).isEqualTo(1);
        assertThat(received.client()).startsWith("127.0.0.1:");
        assertThat(test.await("orders")
                        .sent(60, SECONDS)
                        .attribute("color", "red")
                        .events())
                .isEqualTo(test.events("orders", "sent"));
    }

    @Test
    void aQueueIsIdleOnceItsMessagesAreDeleted(PolyqueueTest test) {
        test.expectNone("orders");
        send("one");

        assertThatThrownBy(() -> test.idle("orders", Duration.ZERO))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("1 visible");
        assertThatThrownBy(() -> test.expectNone("orders")).isInstanceOf(AssertionError.class);
        receiveAndDelete();

        test.idle("orders");
        test.expectNone("orders", "deadLettered");
    }

    @Test
    void timeStandsStillAndIsMoved(PolyqueueTest test) {
        test.freeze();
        Instant start = test.now();
        sqs.sendMessage(send -> send.queueUrl(orders).messageBody("later").delaySeconds(900));

        test.advance(Duration.ofMinutes(15));

        assertThat(test.now()).isEqualTo(start.plus(Duration.ofMinutes(15)));
        receiveAndDelete();
        test.resume();
        test.await("orders").deleted(60, SECONDS);
    }

    @Test
    void eachFaultIsPossible(PolyqueueTest test) {
        test.fail("CreateQueue").error("OverLimit").times(1);
        assertThatThrownBy(() -> sqs.createQueue(create -> create.queueName("new")))
                .isInstanceOf(OverLimitException.class);
        test.delay("SendMessage", Duration.ofMillis(1)).queue("orders").times(1);
        send("late");
        test.dropRequest("SendMessage").times(1);
        test.dropResponse("SendMessage").times(1);
        send("sent twice, because the client tries again");
        test.await("orders").sent(60, SECONDS).count(3);
        test.duplicate("ReceiveMessage").times(1);
        for (int i = 0; i < 4; i++) {
            receiveAndDelete();
        }
        test.idle("orders");
        test.reorder("ReceiveMessage").probability(1, 42);
        assertThatThrownBy(() -> test.fail("SendMassage").times(1)).hasMessageContaining("SendMessage");
    }

    @Test
    void aSnapshotBringsMessagesBack(PolyqueueTest test) {
        send("one");
        test.snapshot("one-order");
        receiveAndDelete();

        test.restore("one-order");

        receiveAndDelete();
        test.await("orders").deleted(60, SECONDS).body("one");
    }

    @Test
    void testsLeaveAFixedAccountAsItWas(PolyqueueTest test) {
        send("from the start of the application");
        Shared.polyqueue = polyqueue.account(test.accessKey());

        assertThat(failures(Shared.class, "changesEverything")).isEmpty();

        assertThat(sqs.listQueues().queueUrls()).containsExactly(orders);
        assertThat(test.events()).hasSize(1);
        receiveAndDelete();
        test.idle("orders");
    }

    /** Run by the test above, not by itself. */
    static class Shared {

        @RegisterExtension
        static PolyqueueExtension polyqueue;

        @Test
        void changesEverything(PolyqueueTest test) {
            test.expectNone("orders");
            test.advance(Duration.ofDays(14));
            SqsClient sqs = client(test);
            sqs.listQueues().queueUrls().forEach(queue -> sqs.deleteQueue(delete -> delete.queueUrl(queue)));
            sqs.createQueue(create -> create.queueName("new"));
        }
    }

    /** Run by the tests below, not by itself. */
    static class Examples {

        @RegisterExtension
        static PolyqueueExtension polyqueue =
                new PolyqueueExtension(() -> URI.create(TestServer.shared().url()));

        @Test
        void failsAfterAMessage(PolyqueueTest test) {
            SqsClient sqs = client(test);
            String queue =
                    sqs.createQueue(create -> create.queueName("failing")).queueUrl();
            sqs.sendMessage(send -> send.queueUrl(queue).messageBody("telltale"));
            throw new IllegalStateException("on purpose");
        }

        @Test
        void doesNotSayWhatToWaitFor(PolyqueueTest test) {
            Await unfinished = test.await("orders");
            assertThat(unfinished).isNotNull();
        }

        @Test
        void doesNotSayHowOftenToFail(PolyqueueTest test) {
            test.fail("DeleteMessage").queue("orders");
        }

        @Test
        void neverCallsWhatFails(PolyqueueTest test) {
            test.fail("DeleteMessage").times(1);
        }
    }

    @Test
    void theStackTraceOfAFailureEndsWithTheHistory() {
        Throwable failure = failureOf("failsAfterAMessage");

        assertThat(failure).hasMessage("on purpose");
        assertThat(failure.getSuppressed()[0])
                .hasMessageContaining("failing sent")
                .hasMessageContaining("telltale");
    }

    @Test
    void aCallWithoutEffectFailsTheTest() {
        assertThat(failureOf("doesNotSayWhatToWaitFor")).hasMessageContaining("deleted(2, SECONDS)");
        assertThat(failureOf("doesNotSayHowOftenToFail")).hasMessageContaining("times(...)");
        assertThat(failureOf("neverCallsWhatFails")).hasMessageContaining("No request was hit");
    }

    private static Throwable failureOf(String example) {
        List<Throwable> failures = failures(Examples.class, example);
        assertThat(failures).hasSize(1);
        return failures.get(0);
    }

    private static List<Throwable> failures(Class<?> tests, String test) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectMethod(tests, test, PolyqueueTest.class.getName()))
                                .build(),
                        listener);
        return listener.getSummary().getFailures().stream()
                .map(TestExecutionSummary.Failure::getException)
                .toList();
    }
}
