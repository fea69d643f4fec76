package dev.polyqueue.api.oci;

import static dev.polyqueue.api.oci.conformance.FifoQueue.contents;
import static dev.polyqueue.api.oci.conformance.FifoQueue.received;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.polyqueue.api.oci.conformance.FifoQueue;
import dev.polyqueue.api.oci.conformance.FifoQueue.Received;
import dev.polyqueue.api.oci.conformance.RawOci.Answer;
import dev.polyqueue.engine.message.receiver.ReceiverRegistry;
import dev.polyqueue.testing.Background;
import dev.polyqueue.testing.ServerPair;
import dev.polyqueue.testing.Slow;
import dev.polyqueue.testing.TestSize;
import dev.polyqueue.testing.UsesServerPair;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A FIFO queue's channels, used through two servers. */
@Slow
@UsesServerPair
class TwoNodesFifoIT {

    private static final int CONSUMERS = 12;
    private static final int PUTS_PER_SERVER = TestSize.of(60, 150);
    private static final int MESSAGES_PER_PUT = 3;

    private final FifoQueue here =
            FifoQueue.create(ServerPair.first(), FifoQueue.newAccount(), "'visibilityInSeconds':3600");
    private final FifoQueue there = here.on(ServerPair.second());
    private final List<Channel> channels =
            Stream.of("a", "b", "c").map(Channel::new).toList();
    private final AtomicInteger undeleted = new AtomicInteger(2 * PUTS_PER_SERVER * MESSAGES_PER_PUT);
    private final AtomicBoolean stopped = new AtomicBoolean();
    private final Set<String> served = ConcurrentHashMap.newKeySet();

    /** The sequence numbers that a get has returned, and those of them that its consumer deletes. */
    private record Batch(List<Long> received, List<Long> deleted) {}

    /** What the clients have seen of a channel. */
    private record Channel(String name, AtomicBoolean held, NavigableSet<Long> accepted, List<Batch> batches) {

        Channel(String name) {
            this(name, new AtomicBoolean(), new ConcurrentSkipListSet<>(), new CopyOnWriteArrayList<>());
        }
    }

    @Test
    void twelveConsumersNeverHoldOneChannelAtOnceAndSeeEveryChannelInOrder() throws Exception {
        List<CompletableFuture<Void>> clients = new ArrayList<>();
        for (int i = 0; i < CONSUMERS; i++) {
            FifoQueue queue = i % 2 == 0 ? here : there;
            boolean filtered = i < CONSUMERS / 2;
            Random random = new Random(i);
            clients.add(start(() -> consume(queue, filtered, random)));
        }
        clients.add(start(() -> produce(here, "here")));
        clients.add(start(() -> produce(there, "there")));
        try {
            CompletableFuture.allOf(clients.toArray(CompletableFuture[]::new)).get(5, TimeUnit.MINUTES);
        } finally {
            stopped.set(true);
        }

        for (Channel channel : channels) {
            List<Long> left = new ArrayList<>(channel.accepted());
            for (Batch batch : channel.batches()) {
                assertThat(left)
                        .as("channel %s", channel.name())
                        .startsWith(batch.received().toArray(Long[]::new));
                left.removeAll(batch.deleted());
            }
            assertThat(left).isEmpty();
        }
        assertThat(served).as("both kinds of consumers on both servers").hasSize(4);
    }

    @Test
    void aPutOrADeleteWakesAFilteredLongPollOnTheOtherServer() {
        CompletableFuture<Answer> bystander = waitingPoll("b", 1);
        CompletableFuture<Answer> first = waitingPoll("a", 2);
        CompletableFuture<Answer> second = waitingPoll("a", 3);

        here.put("a", "1");
        List<Received> taken = received(Background.result("the first poll", first));
        assertThat(contents(taken)).containsExactly("1");

        here.put("a", "2");
        there.assertBusy("a");
        assertThat(second).isNotDone();
        here.delete(taken.get(0));
        assertThat(contents(received(Background.result("the second poll", second))))
                .containsExactly("2");

        here.put("b", "3");
        assertThat(contents(received(Background.result("the last poll", bystander))))
                .containsExactly("3");
    }

    /** A short poll that ends behind it shows that it has been to sleep. */
    private CompletableFuture<Answer> waitingPoll(String channel, int count) {
        CompletableFuture<Answer> poll = Background.call(() -> there.poll(channel, 30));
        ReceiverRegistry receivers = there.server().bean(ReceiverRegistry.class);
        await().until(() -> receivers.waitingIn(there.account()).size() == count);
        assertThat(there.get(channel)).isEmpty();
        return poll;
    }

    private CompletableFuture<Void> start(Runnable client) {
        return Background.run(client).whenComplete((done, failure) -> stopped.compareAndSet(false, failure != null));
    }

    private void produce(FifoQueue queue, String producer) {
        for (int i = 0; i < PUTS_PER_SERVER && !stopped.get(); i++) {
            Channel channel = channels.get(i % channels.size());
            long highest = channel.accepted().isEmpty() ? 0 : channel.accepted().last();
            String prefix = producer + " " + i;
            for (JsonNode result : queue.put(channel.name(), prefix + "x", prefix + "y", prefix + "z")) {
                long sequence = result.get("sequenceNumber").longValue();
                assertThat(sequence).isGreaterThan(highest);
                assertThat(channel.accepted().add(sequence))
                        .as("a new sequence number")
                        .isTrue();
                highest = sequence;
            }
        }
    }

    private void consume(FifoQueue queue, boolean filtered, Random random) {
        while (undeleted.get() > 0 && !stopped.get()) {
            String filter = filtered
                    ? "&channelFilter="
                            + channels.get(random.nextInt(channels.size())).name()
                    : "";
            Answer answer = queue.request("timeoutInSeconds=1&limit=" + (1 + random.nextInt(6)) + filter);
            if (filtered && answer.status() == 409) {
                answer.refused(409, "ChannelBusy");
            } else if (!received(answer).isEmpty()) {
                served.add(queue.server().url() + " " + filtered);
                settle(queue, received(answer), random);
            }
        }
    }

    /** Deletes or releases one message after another. The channel is held until the last request is sent. */
    private void settle(FifoQueue queue, List<Received> messages, Random random) {
        Channel channel = channels.stream()
                .filter(candidate -> candidate.name().equals(messages.get(0).channel()))
                .findAny()
                .orElseThrow();
        assertThat(messages).extracting(Received::channel).containsOnly(channel.name());
        assertThat(channel.held().getAndSet(true))
                .as("another consumer holds channel %s", channel.name())
                .isFalse();
        List<Long> all = messages.stream().map(Received::sequence).toList();
        List<Long> deleted = all.stream().filter(any -> random.nextInt(4) > 0).toList();
        channel.batches().add(new Batch(all, deleted));
        for (int i = 0; i < messages.size(); i++) {
            Received message = messages.get(i);
            if (i == messages.size() - 1) {
                channel.held().set(false);
            }
            if (deleted.contains(message.sequence())) {
                assertThat(queue.delete(message)).isEqualTo(204);
                undeleted.decrementAndGet();
            } else {
                queue.hide(message, 0).ok();
            }
        }
    }
}
