package dev.polyqueue.engine.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.topic.InFlightPushes.InFlightPush;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InFlightPushesTest {

    private final InFlightPushes inFlight = new InFlightPushes(new PushLimits(5, 3));

    @Test
    void pushesInFlightAreLimitedPerEndpoint() {
        assertThat(inFlight.reserve("a", 2)).isEqualTo(2);
        assertThat(inFlight.reserve("a", 2)).isEqualTo(1);
        assertThat(inFlight.reserve("a", 2)).isZero();
        inFlight.release("a", 2);
        assertThat(inFlight.reserve("a", Integer.MAX_VALUE)).isEqualTo(2);
    }

    @Test
    void pushesInFlightAreLimitedPerNode() {
        assertThat(inFlight.reserve("a", 3)).isEqualTo(3);
        assertThat(inFlight.reserve("b", 3)).isEqualTo(2);
        assertThat(inFlight.reserve("c", 1)).isZero();
        inFlight.release("b", 2);
        assertThat(inFlight.reserve("c", 3)).isEqualTo(2);
        inFlight.release("a", 3);
        inFlight.release("c", 2);
        assertThat(inFlight.reserve("d", 9)).isEqualTo(3);
        assertThat(inFlight.reserve("e", 9)).isEqualTo(2);
    }

    @Test
    void aPushInFlightIsNotSentAgainButItsLeaseIsRenewed() {
        InFlightPush first = push(1_000);
        assertThat(inFlight.begin(first)).isTrue();
        assertThat(inFlight.begin(push(2_000))).isFalse();
        assertThat(inFlight.current(first).lease().until()).isEqualTo(2_000);
        assertThat(inFlight.all()).hasSize(1);

        inFlight.end(first);
        assertThat(inFlight.current(first)).isNull();
        assertThat(inFlight.begin(first)).isTrue();
    }

    @Test
    void limitsOfZeroPushesAreRefused() {
        assertThatThrownBy(() -> new PushLimits(0, 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new PushLimits(1, 0)).isInstanceOf(IllegalArgumentException.class);
    }

    private static InFlightPush push(long until) {
        Subscription subscription = new Subscription(
                7, "s", Endpoint.outside("a"), "PLAIN", new Subscription.Definition(RetrySchedule.BACKOFF, null), 0, 0);
        Topic topic = new Topic(
                3,
                new TopicKey(Dialect.MNS, "1", "r", "t"),
                new TopicDefinition(1_024, Duration.ofDays(1), Map.of()),
                List.of(subscription),
                0,
                0);
        Publication publication =
                new Publication(5, 0, 1, new Publication.Draft(new byte[0], Attributes.NONE, null, ""));
        return new InFlightPush(new Push(topic, subscription, publication, 0), new Lease(3, 5, 7, until));
    }
}
