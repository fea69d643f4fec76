package dev.polyqueue.engine.citus;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/** A statement that would put the rows of several queues into the first one is refused. */
class QueuePartitionTest {

    private static final String FOR_ONE_QUEUE =
            "INSERT INTO payload (queue_id, id) VALUES (:queueId, unnest(:id::int8[]))";

    private final JdbcClient jdbc = JdbcClient.create(new SimpleDriverDataSource());

    @Test
    void anInsertNeedsThePlaceholderEvenForOneQueue() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> QueuePartition.of(1, List.of(1L)).insert(jdbc, FOR_ONE_QUEUE, new long[] {1}))
                .withMessageContaining(":rowQueueId");
    }

    @Test
    void rowsOfSeveralQueuesNeedAStatementForSeveralQueues() {
        QueuePartition<Long> several =
                new Distribution(false).split(List.of(1L, 2L), id -> id).get(0);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> several.sql(jdbc, FOR_ONE_QUEUE))
                .withMessageContaining("QueuePartition.insert");
    }
}
