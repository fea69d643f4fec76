package dev.polyqueue.engine.topic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.polyqueue.engine.citus.Distribution;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.topic.DuePush.Search;
import dev.polyqueue.engine.topic.PushChange.Add;
import dev.polyqueue.engine.topic.PushChange.NewPush;
import dev.polyqueue.engine.topic.PushChange.Postpone;
import dev.polyqueue.testing.HeldLock;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestPostgres;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The locks and conditions that let several servers share a topic's pushes. No dispatcher runs on this database. */
class PushRepositoryIT {

    private static final TestDatabase DATABASE = TestPostgres.newDatabaseWithTables();
    private static final AtomicLong TOPICS = new AtomicLong();
    private static final long SUBSCRIPTION = 1;
    private static final long NOW = 1_000;

    private final long topic = TOPICS.incrementAndGet();
    private final String ofTopic = " WHERE topic_id = " + topic;
    private final JdbcTemplate jdbc = DATABASE.jdbc();
    private final PushRepository pushes = new PushRepository(JdbcClient.create(jdbc), new Distribution(false));
    private final FifoTopicRepository fifoTopics = new FifoTopicRepository(JdbcClient.create(jdbc));

    @Test
    void aPushThatAnotherServerIsLeasingIsSkipped() {
        store(1, SUBSCRIPTION);
        store(2, SUBSCRIPTION);

        try (HeldLock other = HeldLock.on(DATABASE, "push" + ofTopic + " AND publication_id = 1")) {
            assertThat(lease(due(NOW), 2_000))
                    .extracting(PushLease::publicationId)
                    .containsExactly(2L);
        }
    }

    @Test
    void onlyOneOfTwoServersThatHaveFoundAPushLeasesIt() {
        store(1, SUBSCRIPTION);
        List<DuePush> found = due(NOW);

        assertThat(lease(found, 2_000)).hasSize(1);
        assertThat(lease(found, 2_001)).isEmpty();
    }

    @Test
    void aServerThatHasLostItsLeaseCanNeitherEndNorPostponeThePush() {
        store(1, SUBSCRIPTION);
        PushLease lost = lease(due(NOW), 2_000).get(0);
        PushLease current = lease(due(2_000), 3_000).get(0);

        assertThat(pushes.postpone(List.of(new Postpone(lost, FailureCounts.NONE, 9_000))))
                .isEmpty();
        assertThat(pushes.end(List.of(lost))).isEmpty();
        assertThat(pushes.end(List.of(current))).containsExactly(current);
    }

    @Test
    void aMessageIsDeletedIfTwoServersEndItsLastPushesAtOnce() {
        List<PushLease> both = store(1, SUBSCRIPTION, 2);

        try (HeldLock other = HeldLock.on(DATABASE, "publication" + ofTopic)) {
            other.execute("DELETE FROM push" + ofTopic + " AND subscription_id = 2");
            CompletableFuture<?> ended = other.block(() -> pushes.end(both.subList(0, 1)));
            other.commit();
            TopicFixture.get(ended);
        }

        assertThat(pushes.count(List.of(topic))).isEmpty();
    }

    @Test
    void discardingASubscriptionsPushesSkipsALockedOne() {
        store(1, SUBSCRIPTION);
        store(2, SUBSCRIPTION);

        try (HeldLock other = HeldLock.on(DATABASE, "push" + ofTopic + " AND publication_id = 1")) {
            assertThat(pushes.discard(topic, SUBSCRIPTION)).isOne();
        }
    }

    @Test
    void removingExpiredDeduplicationIdsSkipsOneThatAPublishIsTaking() {
        jdbc.execute("""
                INSERT INTO topic_deduplication (topic_id, scope, deduplication, publication_id, sequence, expires_at)
                VALUES (%1$d, '', 'first', 1, 1, 1), (%1$d, '', 'second', 2, 2, 2)""".formatted(topic));

        try (HeldLock other = HeldLock.on(DATABASE, "topic_deduplication" + ofTopic + " AND deduplication = 'first'")) {
            assertThat(fifoTopics.deleteExpired(topic, NOW, 10)).isOne();
        }
    }

    @Test
    void aFifoTopicsSequenceGrowsEvenIfAServerProposesALowerNumber() {
        assertThat(fifoTopics.takeSequences(topic, 2, 100)).isEqualTo(100);
        assertThat(fifoTopics.takeSequences(topic, 1, 50)).isEqualTo(102);
    }

    /** Stores a message with a due push for each subscription. */
    private List<PushLease> store(long id, long... subscriptions) {
        Publication publication =
                new Publication(id, NOW, Long.MAX_VALUE, new Publication.Draft(new byte[1], Attributes.NONE, null, ""));
        List<PushLease> leases = LongStream.of(subscriptions)
                .mapToObj(subscription -> new PushLease(topic, id, subscription, NOW))
                .toList();
        pushes.insert(List.of(new Add(
                topic,
                List.of(publication),
                leases.stream()
                        .map(lease -> new NewPush(lease, FailureCounts.NONE))
                        .toList())));
        return leases;
    }

    private List<DuePush> due(long now) {
        return pushes.due(List.of(new Search(topic, SUBSCRIPTION, 10, now)));
    }

    private List<PushLease> lease(List<DuePush> due, long until) {
        return pushes.lease(due.stream().map(push -> push.leasedUntil(until)).toList()).stream()
                .map(DuePush::lease)
                .toList();
    }
}
