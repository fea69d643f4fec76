package dev.polyqueue.bench;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/** Turns on SQS queues' archives, and fills them with SQL. */
final class Archives {

    private static final Duration PERIOD = Duration.ofDays(7);

    /** Five thousand messages finish per second, and so expire at that rate. */
    private static final String FILL = """
            WITH target AS (
              SELECT queue_id, consumer_group_id, archive_ms, ?::int8 AS oldest
              FROM queue JOIN consumer_group ON queue_id = queue.id WHERE queue.name = ?),
            added AS (
              INSERT INTO archived_message (queue_id, archive_id, finished_at, id, sent_at, sequence, bucket,
                                            receive_count, replays, bytes, outcome, body)
              SELECT queue_id, consumer_group_id, oldest + i / 5, i, oldest, 0, 0, 1, 0, 300, 'DELETED',
                     convert_to(rpad(i || '.0', %d, '.'), 'UTF8')
              FROM target, generate_series(1, ?) AS i
              RETURNING bytes)
            INSERT INTO archive_usage (queue_id, archive_id, entry, messages, bytes, period_ms, evicted_until,
                                       dropped_from, dropped_until)
            SELECT queue_id, consumer_group_id, 0, messages, bytes, archive_ms, 0, 0, 0
            FROM target, (SELECT count(*) AS messages, sum(bytes) AS bytes FROM added) AS total
            """.formatted(Message.BYTES);

    private Archives() {}

    /** Creates a queue whose archive is on and empty. */
    static Queues empty(Deployment deployment, Api api) throws IOException {
        Queues queues = Queues.create(deployment, api, 1);
        try (Client client = deployment.connect()) {
            client.call(new Request(
                    "PATCH",
                    "/_polyqueue/queues/" + nameOf(queues) + "?account=default",
                    "Content-Type: application/json\r\n",
                    "{\"archive\":\"" + PERIOD.toDays() + "d\"}"));
        }
        return queues;
    }

    /** @param expiring whether the oldest messages have reached the end of the period */
    static Queues filled(Deployment deployment, Api api, int messages, boolean expiring)
            throws IOException, SQLException {
        Queues queues = empty(deployment, api);
        try (Connection connection = deployment.database().connect();
                PreparedStatement fill = connection.prepareStatement(FILL);
                Statement sql = connection.createStatement()) {
            fill.setLong(1, System.currentTimeMillis() - (expiring ? PERIOD : Duration.ofDays(1)).toMillis());
            fill.setString(2, nameOf(queues));
            fill.setInt(3, messages);
            if (fill.executeUpdate() != 1) {
                throw new IllegalStateException("Cannot fill the archive");
            }
            sql.execute("VACUUM (ANALYZE) archived_message");
            sql.execute("CHECKPOINT");
        }
        return queues;
    }

    private static String nameOf(Queues queues) {
        String url = queues.first().address();
        return url.substring(url.lastIndexOf('/') + 1);
    }
}
