package dev.polyqueue.engine.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementCallback;

/** Which statements share a round trip. */
class PipelineTest {

    private final List<String> roundTrips = new ArrayList<>();

    private final Pipeline pipeline = new Pipeline(new JdbcTemplate() {
        @Override
        public <T> T execute(String sql, PreparedStatementCallback<T> action) {
            roundTrips.add(sql);
            return null;
        }
    });

    @Test
    void aLargeStatementBeginsARoundTrip() {
        BoundStatement large = new BoundStatement("large :body").param("body", new byte[][] {new byte[100_000]});
        BoundStatement small = new BoundStatement("small");

        pipeline.run(List.of(large, small), List.of(large, small));

        assertThat(roundTrips).containsExactly("large ?;\nsmall", "large ?;\nsmall");
    }

    @Test
    void batchesOfAnyNumberOfQueuesLeaveFewTextsToPrepare() {
        for (int queues = 1; queues <= 100; queues++) {
            pipeline.run(
                    Collections.nCopies(queues, new BoundStatement("insert")),
                    Collections.nCopies(queues, new BoundStatement("check")));
        }

        assertThat(Set.copyOf(roundTrips)).hasSizeLessThan(15);
        assertThat(roundTrips.stream().flatMap(String::lines)).hasSize(100 * 101);
    }
}
