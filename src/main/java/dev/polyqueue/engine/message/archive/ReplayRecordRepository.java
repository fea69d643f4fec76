package dev.polyqueue.engine.message.archive;

import static dev.polyqueue.engine.sql.SqlArrays.longs;
import static dev.polyqueue.engine.sql.SqlArrays.texts;

import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.message.ReplayOrigin;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Records where each replay has entered a consumer group, so that a further replay of its origin can find it. */
@Repository
public class ReplayRecordRepository {

    /** In a standard OCI queue, a redriven replay keeps its key. */
    private static final String RECORD = """
            INSERT INTO replay_record (queue_id, consumer_group_id, origin_id, origin_sequence, replay_key,
                                       message_group, bucket, sent_at, recorded_at)
            VALUES (:queueId, :consumerGroupId, unnest(:originId::int8[]), unnest(:originSequence::int8[]),
                    unnest(:replayKey::int8[]), unnest(:messageGroup::text[]), unnest(:bucket::int4[]), :sentAt, :now)
            ON CONFLICT (consumer_group_id, origin_id, replay_key, queue_id) DO UPDATE
            SET origin_sequence = EXCLUDED.origin_sequence, message_group = EXCLUDED.message_group,
                bucket = EXCLUDED.bucket, sent_at = EXCLUDED.sent_at, recorded_at = EXCLUDED.recorded_at
            """;

    private static final String FORGET = """
            DELETE FROM replay_record
            WHERE queue_id = :queueId AND consumer_group_id = :consumerGroupId AND origin_id = ANY (:originId::int8[])
            """;

    /**
     * A replay's place in its consumer group.
     *
     * @param key its ID, or in a FIFO queue its sequence number
     * @param messageGroup only needed in a FIFO queue
     * @param bucket only needed in a standard queue; null if it is that of the archived message
     */
    public record Replay(
            ReplayOrigin origin,
            long key,
            @Nullable String messageGroup,
            @Nullable Integer bucket) {}

    private record Destination(long queueId, int consumerGroupId) {}

    private final JdbcClient jdbc;
    private final ClockRegistry clocks;

    ReplayRecordRepository(JdbcClient jdbc, ClockRegistry clocks) {
        this.jdbc = jdbc;
        this.clocks = clocks;
    }

    /** @param sentAt the time on the account's clock */
    public void record(long queueId, int consumerGroupId, List<Replay> replays, long sentAt) {
        jdbc.sql(RECORD)
                .param("queueId", queueId)
                .param("consumerGroupId", consumerGroupId)
                .param("originId", longs(replays, replay -> replay.origin().id()))
                .param(
                        "originSequence",
                        longs(replays, replay -> replay.origin().sequence()))
                .param("bucket", replays.stream().map(Replay::bucket).toArray(Integer[]::new))
                .param("replayKey", longs(replays, Replay::key))
                .param("messageGroup", texts(replays, Replay::messageGroup))
                .param("sentAt", sentAt)
                .param("now", clocks.service().now())
                .update();
    }

    /** Deletes the records of erased messages, which would keep the names of their message groups for weeks. */
    public void forget(Queue queue, ConsumerGroup group, List<Long> origins) {
        jdbc.sql(FORGET)
                .param("queueId", queue.id())
                .param("consumerGroupId", group.id())
                .param("originId", longs(origins, Long::longValue))
                .update();
    }

    /** Follows those of the redriven messages that are replays, since a redrive gives them a new position. */
    public void recordRedriven(List<Moved> messages, long sentAt) {
        Map<Destination, List<Replay>> replays = new HashMap<>();
        for (Moved message : messages) {
            ReplayOrigin origin = message.replayOf();
            if (origin != null) {
                Destination destination = new Destination(
                        message.destination().id(), message.consumerGroup().id());
                long key = message.destination().isFifo() ? message.sequence() : message.newId();
                replays.computeIfAbsent(destination, _ -> new ArrayList<>())
                        .add(new Replay(origin, key, message.messageGroup(), null));
            }
        }
        replays.forEach(
                (destination, some) -> record(destination.queueId(), destination.consumerGroupId(), some, sentAt));
    }
}
