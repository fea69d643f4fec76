package dev.polyqueue.bench;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/**
 * The messages that are already in a queue. They are inserted with a single statement, as the store would have written them.
 */
enum Backlog {
    EMPTY("empty", 0, false),
    WAITING("waiting", -3_600_000, false),
    DELAYED("delayed", 14_400_000, false),
    IN_FLIGHT("in flight", 14_400_000, true);

    private static final String INSERT = """
            INSERT INTO delivery (consumer_group_id, bucket, visible_at, id, sent_at, receive_count, first_received_at, body)
            SELECT g.consumer_group_id, ?, ? + i / 1000, i, ?, ?, ?, convert_to(rpad(i::text, 100, '.'), 'UTF8')
            FROM consumer_group g JOIN queue q ON q.id = g.queue_id, generate_series(1, ?) AS i
            WHERE q.name = ? AND g.is_primary
            """;

    private static final String DELETE = """
            DELETE FROM delivery WHERE consumer_group_id IN (
              SELECT g.consumer_group_id FROM consumer_group g JOIN queue q ON q.id = g.queue_id WHERE q.name = ?)
            """;

    /** Where the store keeps messages that were received before. */
    private static final int RECEIVED_BUCKET = -1;

    private final String title;
    private final long visibleInMillis;
    private final boolean received;

    Backlog(String title, long visibleInMillis, boolean received) {
        this.title = title;
        this.visibleInMillis = visibleInMillis;
        this.received = received;
    }

    String title() {
        return title;
    }

    static void delete(Server server, String queueName) throws SQLException {
        try (Connection connection = server.connect();
                PreparedStatement delete = connection.prepareStatement(DELETE)) {
            delete.setString(1, queueName);
            delete.executeUpdate();
        }
    }

    void fill(Server server, String queueName, int messages) throws SQLException {
        if (this == EMPTY) {
            return;
        }
        long now = System.currentTimeMillis();
        try (Connection connection = server.connect();
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            insert.setInt(1, received ? RECEIVED_BUCKET : 0);
            insert.setLong(2, now + visibleInMillis);
            insert.setLong(3, now);
            insert.setInt(4, received ? 1 : 0);
            insert.setObject(5, received ? now : null, java.sql.Types.BIGINT);
            insert.setInt(6, messages);
            insert.setString(7, queueName);
            if (insert.executeUpdate() != messages) {
                throw new IllegalStateException("the queue was not filled");
            }
        }
    }
}
