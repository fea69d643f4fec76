package dev.polyqueue.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.testing.Http;
import dev.polyqueue.testing.SharedServer;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestServer;
import dev.polyqueue.testing.UsesExclusiveServer;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.coyote.Processor;
import org.junit.jupiter.api.Test;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.test.util.ReflectionTestUtils;

/** Tomcat's timeouts for asynchronous requests. {@code ShutdownIT} covers those that a shutdown causes. */
@Slow
@UsesExclusiveServer
class AsyncTimeoutIT {

    private static final int REQUESTS = 200;

    /**
     * Once a second, Tomcat looks for timeouts among the processors of waiting requests. If that thread is preempted,
     * it reaches a processor which has since gone on to another request. This test does the same, but all the time.
     */
    @Test
    void aLateTimeoutCheckLosesNoResponse() {
        TestServer server = SharedServer.EXCLUSIVE.get();
        String queue = server.url() + "/000000000000/q?Action=";
        post(server.url() + "/?Action=CreateQueue&QueueName=q").join();
        Set<Processor> processors = new HashSet<>();
        CompletableFuture<?> poll = post(queue + "ReceiveMessage&WaitTimeSeconds=20");
        await().until(() -> processors.addAll(waitingProcessors(server)));
        post(queue + "SendMessage&MessageBody=x").join();
        poll.join();

        AtomicBoolean over = new AtomicBoolean();
        new Thread(() -> {
                    while (!over.get()) {
                        processors.forEach(processor -> processor.timeoutAsync(System.currentTimeMillis()));
                        LockSupport.parkNanos(50_000);
                    }
                })
                .start();
        try {
            for (int i = 0; i < REQUESTS; i++) {
                assertThat(post(queue + "SendMessage&MessageBody=x").join().statusCode())
                        .isEqualTo(200);
            }
        } finally {
            over.set(true);
        }
    }

    @Test
    void aRequestThatSpringTimesOutGetsItsErrorInsteadOfAClosedConnection() {
        TestServer server = SharedServer.EXCLUSIVE.get();
        Set<Processor> waiting = waitingProcessors(server);
        await().until(waiting::isEmpty);
        CompletableFuture<HttpResponse<String>> check =
                Http.sendAsync(Http.request(server.url() + "/_polyqueue/events?body=never&wait=30s"));
        await().until(() -> !waiting.isEmpty());

        waiting.iterator().next().timeoutAsync(-1); // -1 ends the wait now

        assertThat(check.join().statusCode()).as(check.join().body()).isEqualTo(503);
    }

    @SuppressWarnings("unchecked")
    private static Set<Processor> waitingProcessors(TestServer server) {
        TomcatWebServer tomcat = (TomcatWebServer) server.webServer();
        return (Set<Processor>) ReflectionTestUtils.getField(
                tomcat.getTomcat().getConnector().getProtocolHandler(), "waitingProcessors");
    }

    /** The client does not repeat a POST. */
    private CompletableFuture<HttpResponse<String>> post(String url) {
        return Http.sendAsync(Http.request(url).POST(HttpRequest.BodyPublishers.noBody()));
    }
}
