package dev.polyqueue.platform.push;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Push;
import dev.polyqueue.engine.topic.RetrySchedule;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.testing.LogCapture;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs in isolation, because servers of other tests in this process write to the same log. */
@Isolated
class PushLogTest {

    @RegisterExtension
    final LogCapture log = new LogCapture(PushLog.class);

    private final Deque<Runnable> later = new ArrayDeque<>();
    private long now = TimeUnit.HOURS.toNanos(1);
    private final AccountWarningLog warnings = new AccountWarningLog();
    private final PushLog pushLog = new PushLog(() -> now, later::add, warnings);

    @Test
    void anAccountIsWarnedAgainAfterAResetButNothingIsLoggedAgain() {
        pushLog.failed(push(1), "it answered 500");
        pushLog.dropped(push(1), "first");
        warnings.remove(List.of("1"));

        pushLog.failed(push(1), "it answered 500");
        pushLog.dropped(push(1), "second");

        assertThat(log.lines()).hasSize(2);
        assertThat(warnings.of(List.of("1")))
                .containsExactly(
                        "Cannot push messages to subscription s1 on topic t at http://s1: it answered 500",
                        "Messages from topic t to subscription s1 were dropped after their last delivery attempt");
    }

    @Test
    void aFailingEndpointIsLoggedOnceUntilItWorksAgain() {
        for (int i = 0; i < 100; i++) {
            pushLog.failed(push(1), "it answered 500");
            pushLog.failed(push(2), "unknown host");
            pass(10);
        }
        pushLog.succeeded(push(1));
        pushLog.succeeded(push(1));
        pushLog.succeeded(push(3));
        assertThat(log.lines())
                .containsExactly(
                        "WARN Cannot push messages to subscription s1 on topic t at http://s1: it answered 500",
                        "WARN Cannot push messages to subscription s2 on topic t at http://s2: unknown host",
                        "INFO Pushes to subscription s1 on topic t are succeeding again");
    }

    @Test
    void anEndpointThatFailsOnAndOffIsLoggedOnceAMinute() {
        for (int i = 0; i < 90; i++) {
            pushLog.failed(push(1), "it answered 500");
            pushLog.succeeded(push(1));
            pass(1);
        }
        assertThat(log.lines()).hasSize(4);
    }

    @Test
    void theNumberOfDroppedMessagesIsLoggedOnceAMinute() {
        for (int i = 0; i < 50; i++) {
            pushLog.dropped(push(i), "m" + i);
        }
        assertThat(log.lines()).hasSize(1).first().asString().contains("last delivery attempt: 1.", "subscription s0");
        later.remove().run();
        assertThat(log.lines()).hasSize(2).last().asString().contains("last delivery attempt: 49.", "subscription s49");
        later.remove().run();
        assertThat(later).isEmpty();
        pushLog.dropped(push(7), "m7");
        assertThat(log.lines()).hasSize(3).last().asString().contains("last delivery attempt: 1.", "subscription s7");
    }

    @Test
    void reasonsForFailedPushesAreLoggedInWords() {
        assertThat(reason(new CompletionException(new CompletionException(new ConnectException()))))
                .isEqualTo("connection refused");
        assertThat(reason(new UnknownHostException("x"))).isEqualTo("unknown host");
        assertThat(reason(new ProtocolException("it answered 403"))).isEqualTo("it answered 403");
        assertThat(reason(new IllegalStateException())).isEqualTo("IllegalStateException");
    }

    private static String reason(Throwable failure) {
        PushExchange exchange = PushExchange.withoutBody();
        exchange.fail(failure);
        return exchange.ended().join().failure();
    }

    private static Push push(long id) {
        Subscription subscription = new Subscription(
                id,
                "s" + id,
                Endpoint.external("http://s" + id + "/"),
                "XML",
                new Subscription.Definition(RetrySchedule.BACKOFF, null),
                0,
                0);
        Topic topic = new Topic(
                1,
                new TopicKey(Provider.ALIBABA, "1", "r", "t"),
                new TopicDefinition(1_024, Duration.ofDays(1), Map.of()),
                List.of(subscription),
                0,
                0,
                0);
        Publication publication =
                new Publication(id, 0, 1, new Publication.Draft(new byte[] {1}, Attributes.NONE, null, "http://x"));
        return new Push(topic, subscription, publication);
    }

    private void pass(long seconds) {
        now += TimeUnit.SECONDS.toNanos(seconds);
    }
}
