package dev.polyqueue.engine.message.archive;

import static dev.polyqueue.engine.sql.SqlArrays.longs;

import dev.polyqueue.engine.message.MessageObserver.Moved;
import dev.polyqueue.engine.message.ReplayOrigin;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Records where each origin's latest replay has entered a consumer group, so that a further replay can find it. */
@Repository
public class LatestReplayRepository {

    private static final String RECORD = """
            INSERT INTO latest_replay (queue_id, consumer_group_id, origin_id, replay_key, sent_at, recorded_at)
            VALUES (:queueId, :consumerGroupId, unnest(:originId::int8[]), unnest(:replayKey::int8[]), :sentAt, :now)
            ON CONFLICT (consumer_group_id, origin_id, queue_id) DO UPDATE
            SET replay_key = EXCLUDED.replay_key, sent_at = EXCLUDED.sent_at, recorded_at = EXCLUDED.recorded_at
            """;

    private record Destination(long queueId, int consumerGroupId) {}

    private final JdbcClient jdbc;
    private final ClockRegistry clocks;

    LatestReplayRepository(JdbcClient jdbc, ClockRegistry clocks) {
        this.jdbc = jdbc;
        this.clocks = clocks;
    }

    /**
     * @param keys each replay's ID, or in a FIFO queue its sequence number, by its origin's ID. They are sorted so that
     *     a replay and a redrive lock the rows in the same order
     * @param sentAt the time on the account's clock
     */
    public void record(long queueId, int consumerGroupId, SortedMap<Long, Long> keys, long sentAt) {
        jdbc.sql(RECORD)
                .param("queueId", queueId)
                .param("consumerGroupId", consumerGroupId)
                .param("originId", longs(List.copyOf(keys.keySet()), Long::longValue))
                .param("replayKey", longs(List.copyOf(keys.values()), Long::longValue))
                .param("sentAt", sentAt)
                .param("now", clocks.service().now())
                .update();
    }

    /** Follows those of the redriven messages that are replays, since a redrive gives them a new position. */
    public void recordRedriven(List<Moved> messages, long sentAt) {
        Map<Destination, SortedMap<Long, Long>> keys =
                new TreeMap<>(Comparator.comparingInt(Destination::consumerGroupId));
        for (Moved message : messages) {
            ReplayOrigin origin = message.replayOf();
            if (origin != null) {
                Destination destination = new Destination(
                        message.destination().id(), message.consumerGroup().id());
                keys.computeIfAbsent(destination, _ -> new TreeMap<>())
                        .put(origin.id(), message.destination().isFifo() ? message.sequence() : message.newId());
            }
        }
        keys.forEach((destination, some) -> record(destination.queueId(), destination.consumerGroupId(), some, sentAt));
    }
}
