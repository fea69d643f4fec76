package dev.polyqueue.platform.cluster;

import java.security.SecureRandom;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * The state that all nodes share, and the number of this node.
 *
 * @param node number of this node
 * @param receiptSecret authenticates receipt handles
 */
record ClusterRow(int node, byte[] receiptSecret) {

    private static final int SECRET_BYTES = 32;

    private static final String CREATE = """
            INSERT INTO cluster (id, next_node, receipt_secret) VALUES (1, 0, ?)
            ON CONFLICT (id) DO NOTHING
            """;

    // A promoted standby may not know the nodes that joined last, so their numbers are skipped.
    private static final String JOIN = """
            UPDATE cluster SET server_started = pg_postmaster_start_time(),
              next_node = next_node + CASE WHEN server_started = pg_postmaster_start_time() THEN 1 ELSE 100 END
            RETURNING next_node, receipt_secret
            """;

    /** Joins the cluster that shares this database, or creates it if this is the first node. Needs a transaction. */
    static ClusterRow join(JdbcClient jdbc) {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        jdbc.sql(CREATE).param(secret).update();
        return jdbc.sql(JOIN)
                .query((row, n) -> new ClusterRow(row.getInt(1), row.getBytes(2)))
                .single();
    }
}
