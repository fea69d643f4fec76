package dev.polyqueue.engine;

import static dev.polyqueue.engine.EngineFixture.bodies;
import static dev.polyqueue.engine.EngineFixture.bytes;
import static dev.polyqueue.engine.EngineFixture.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.Receive;
import dev.polyqueue.engine.message.search.MessageQueryService;
import dev.polyqueue.engine.message.standard.StandardMessageProcessor;
import dev.polyqueue.engine.message.store.ClaimBudget;
import dev.polyqueue.engine.message.store.ClaimRequest;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.transaction.TransactionExecutor;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.TestServer;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Claims for any channel, on a standard queue with more channels than one claim looks at. */
class ManyChannelsIT {

    private static final String BUFFERS_READ = "SELECT pg_stat_get_xact_blocks_fetched('delivery_pkey'::regclass)";

    private record Claim(List<String> bodies, long buffers) {}

    private final TestServer server = TestServer.shared();
    private final EngineFixture engine = new EngineFixture(server);
    private final Queue queue = engine.channelled(0);

    @Test
    void aClaimDoesNotVisitEveryChannel() {
        sendToChannels(2_000);

        for (int i = 0; i < 3; i++) {
            Claim claim = claim(1, 60_000);
            assertThat(claim.bodies()).hasSize(1);
            assertThat(claim.buffers()).isLessThan(200);
        }
    }

    @Test
    void channelsWhoseMessagesAreInFlightCostNoLookupEach() {
        sendToChannels(2_000);
        server.database()
                .jdbc()
                .update(
                        "UPDATE delivery SET visible_at = visible_at + 3600000"
                                + " WHERE queue_id = ? AND consumer_group_id = ? AND channel <> 'c7'",
                        queue.id(),
                        queue.primary().id());

        Claim claim = claim(1, 60_000);

        assertThat(claim.bodies()).containsExactly("c7");
        assertThat(claim.buffers()).isLessThan(500);
    }

    @Test
    void everyChannelGetsItsTurnHoweverCloseTheHashesLie() {
        List<Channel> channels = IntStream.rangeClosed(2, 20)
                .flatMap(n -> IntStream.of(n, -n, Integer.MAX_VALUE + 2 - n, Integer.MIN_VALUE - 2 + n))
                .mapToObj(bucket -> new Channel("c" + bucket, bucket))
                .toList();
        send(channels.stream());
        engine.send(queue, "no channel");

        // With equal shares, the chance that 3,000 claims miss one of 77 is about one in 10^15
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < 3_000 && seen.size() <= channels.size(); i++) {
            seen.addAll(claim(1, 0).bodies());
        }

        assertThat(seen).hasSize(channels.size() + 1);
    }

    @Test
    void oneClaimServesAsManyReceiversAsThereAreChannels() {
        sendToChannels(50);

        assertThat(claim(40, 60_000).bodies()).hasSize(40).doesNotHaveDuplicates();
        assertThat(claim(40, 60_000).bodies()).hasSize(10).doesNotHaveDuplicates();
    }

    @Test
    void lockedChannelsHideNoOther() {
        send(IntStream.rangeClosed(1, 50).mapToObj(bucket -> new Channel("c" + bucket, bucket)));
        String others = "delivery WHERE queue_id = %d AND consumer_group_id = %d AND channel <> 'c50'"
                .formatted(queue.id(), queue.primary().id());

        try (HeldLock ignored = HeldLock.on(server.database(), others)) {
            assertThat(bodies(engine.receive(queue, 1))).containsExactly("c50");
            assertThat(engine.receive(queue, 1)).isEmpty();
        }
    }

    @Test
    void aChannelIsFoundByNameEvenIfAnotherSharesItsBucket() {
        Channel first = Channel.named("c17439");
        Channel second = Channel.named("c24164");
        assertThat(first.bucket()).isEqualTo(second.bucket());
        MessageQueryService queries = server.bean(MessageQueryService.class);

        send(Stream.of(first));
        assertThat(queries.channels(queue, queue.primary(), second.name(), "", 10))
                .isEmpty();

        send(Stream.of(second));
        assertThat(queries.channels(queue, queue.primary(), second.name(), "", 10))
                .containsExactly(second.name());
        assertThat(queries.channels(queue, queue.primary(), second.name(), second.name(), 10))
                .isEmpty();
    }

    @Test
    void channelsThatShareABucketAreBothListed() {
        send(Stream.of("c17439", "c24164", "c2", "c17439").map(Channel::named));
        engine.send(queue, "no channel");

        assertThat(list("", 10)).containsExactly("c17439", "c2", "c24164");
        assertThat(list("", 2)).containsExactly("c17439", "c2");
        assertThat(list("c2", 2)).containsExactly("c24164");
    }

    @Test
    void aLargeGroupListsThemTooAndStaysCurrent() {
        send(Stream.of("c17439", "c24164").map(Channel::named));
        server.database().jdbc().update("""
                INSERT INTO delivery (queue_id, consumer_group_id, bucket, visible_at, id, sent_at, channel, body)
                SELECT queue_id, consumer_group_id, bucket, visible_at, n, sent_at, channel, body
                FROM delivery, generate_series(1, 25000) AS n
                WHERE queue_id = ? AND consumer_group_id = ? AND channel = 'c17439'
                """, queue.id(), queue.primary().id());

        assertThat(list("", 10)).containsExactly("c17439", "c24164");
        send(Stream.of(Channel.named("new")));
        assertThat(list("", 10)).containsExactly("c17439", "c24164", "new");
        engine.messages.purge(queue, List.of(queue.primary()), List.of(Channel.named("c24164")));
        assertThat(list("", 10)).containsExactly("c17439", "new");
    }

    private List<String> list(String after, int limit) {
        return engine.queries.channels(queue, queue.primary(), null, after, limit);
    }

    private void sendToChannels(int count) {
        send(IntStream.range(0, count).mapToObj(n -> Channel.named("c" + n)));
    }

    /** Sends each channel its name. */
    private void send(Stream<Channel> channels) {
        get(engine.messages.send(
                queue,
                channels.map(channel -> NewMessage.inChannel(bytes(channel.name()), Attributes.NONE, channel))
                        .toList()));
    }

    /** Claims one message for each receiver. */
    private Claim claim(int receivers, long visibilityMillis) {
        int[] limits = new int[receivers];
        Arrays.fill(limits, 1);
        ClaimRequest request = new ClaimRequest(
                queue,
                queue.primary(),
                null,
                false,
                limits,
                Collections.nCopies(limits.length, "consumer"),
                Receive.ANY_SIZE,
                visibilityMillis,
                0,
                ClaimRequest.ANY_RECEIVES);
        return get(server.bean("shortTransactions", TransactionExecutor.class).submit(() -> {
            long before = buffersRead();
            List<String> bodies = server
                    .bean(StandardMessageProcessor.class)
                    .claim(List.of(request), server.bean(ClockRegistry.class).times(), new ClaimBudget(Long.MAX_VALUE))
                    .get(0)
                    .deliveriesByReceiver()
                    .stream()
                    .flatMap(deliveries -> bodies(deliveries).stream())
                    .toList();
            return new Claim(bodies, buffersRead() - before);
        }));
    }

    private long buffersRead() {
        return server.bean(JdbcClient.class).sql(BUFFERS_READ).query(Long.class).single();
    }
}
