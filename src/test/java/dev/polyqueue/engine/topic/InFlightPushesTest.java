package dev.polyqueue.engine.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.InFlightPushes.InFlightPush;
import dev.polyqueue.engine.topic.InFlightPushes.Permit;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InFlightPushesTest {

    private static final int MIB = 1 << 20;

    private final MemoryBudget memory = new MemoryBudget(32 * MIB);
    private final InFlightPushes inFlight = new InFlightPushes(PushLimits.DEFAULT, memory);

    @Test
    void pushesInFlightAreLimitedPerEndpoint() {
        List<Permit> permits = fill("http://a/", 1);
        assertThat(permits).hasSize(16);

        permits.get(0).close();
        permits.get(0).close();
        assertThat(fill("http://a/", 1)).hasSize(1);
    }

    @Test
    void pushesInFlightAreLimitedPerServer() {
        assertThat(IntStream.range(0, 300)
                        .map(i -> fill("http://host" + i, 1).size())
                        .sum())
                .isEqualTo(256);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://a/%d", "http://A:%d", "https://user%d:secret@a?x", "http://[::1]:%d/"})
    void noHostTakesAllSlots(String addresses) {
        assertThat(IntStream.range(1, 300)
                        .map(i -> fill(addresses.formatted(i), 1).size())
                        .sum())
                .isEqualTo(192);
        assertThat(fill("http://b/", 1)).hasSize(16);
    }

    @Test
    void busyEndpointsLeaveASlotForAnotherOnTheirHost() {
        IntStream.range(0, 20).forEach(i -> fill("http://a/" + i, 1));

        assertThat(fill("http://a/other", 1)).hasSize(1);
    }

    @Test
    void noHostTakesAllMemory() {
        IntStream.range(0, 20).forEach(i -> fill("http://a/" + i, MIB));

        assertThat(fill("http://b/", MIB)).isNotEmpty();
    }

    @Test
    void endpointsTakeAQuarterOfTheBudgetAndLeaveRoomForQueues() {
        List<Permit> permits = IntStream.range(0, 20)
                .mapToObj(i -> fill("http://host" + i, MIB))
                .flatMap(List::stream)
                .toList();
        assertThat(memory.used()).isBetween(2L * MIB, 8L * MIB);

        inFlight.reserve(new Endpoint("queue", "queue"), MIB).orElseThrow().close();
        permits.forEach(Permit::close);
        assertThat(memory.used()).isZero();
    }

    @Test
    void theLargestMessageFitsInTheSmallestBudgetUnlessThatIsUsedUp() {
        MemoryBudget smallest = new MemoryBudget(MemoryBudget.MIN_BYTES);
        InFlightPushes pushes = new InFlightPushes(new PushLimits(1, 1), smallest);
        Reservation others = smallest.reserve(MemoryBudget.MIN_BYTES);
        assertThat(pushes.reserve(Endpoint.external("a"), smallest.maxForBackground()))
                .isEmpty();

        others.close();
        assertThat(pushes.reserve(Endpoint.external("a"), smallest.maxForBackground()))
                .isPresent();
    }

    @Test
    void endpointsThatAreArnsShareTheSlotsOfOneHost() {
        assertThat(Endpoint.external("arn:aws:lambda:us-east-1:1:function:a").host())
                .isEqualTo(Endpoint.external("arn:aws:lambda:us-east-1:2:function:b")
                        .host());
        assertThat(new Endpoint("arn:aws:sqs:us-east-1:1:a", "a").host())
                .isNotEqualTo(new Endpoint("arn:aws:sqs:us-east-1:1:b", "b").host());
    }

    private List<Permit> fill(String address, long bytes) {
        return Stream.generate(() -> inFlight.reserve(Endpoint.external(address), bytes))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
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

    private InFlightPush push(long until) {
        Subscription subscription = new Subscription(
                7,
                "s",
                Endpoint.external("a"),
                "PLAIN",
                new Subscription.Definition(RetrySchedule.BACKOFF, null),
                0,
                0);
        Topic topic = new Topic(
                3,
                new TopicKey(Provider.ALIBABA, "1", "r", "t"),
                new TopicDefinition(1_024, Duration.ofDays(1), Map.of()),
                List.of(subscription),
                0,
                0,
                0);
        Publication publication =
                new Publication(5, 0, 1, new Publication.Draft(new byte[0], Attributes.NONE, null, ""));
        return new InFlightPush(
                new Push(topic, subscription, publication),
                new PushLease(3, 5, 7, until),
                inFlight.reserve(subscription.endpoint(), 0).orElseThrow());
    }
}
