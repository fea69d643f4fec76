package dev.polyqueue.platform.cluster;

import java.security.SecureRandom;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * The state that all servers share, and this server's number.
 *
 * @param serverNumber this server's number
 * @param receiptSecret the secret that authenticates receipt handles
 */
record ClusterRow(int serverNumber, byte[] receiptSecret) {

    private static final int SECRET_BYTES = 32;
    private static final int SKIP_AFTER_RESTART = 100;

    private static final String CREATE = """
            INSERT INTO cluster (id, last_server_number, receipt_secret) VALUES (1, 0, ?)
            ON CONFLICT (id) DO NOTHING
            """;

    // Takes the next server number. After a database restart it skips ahead, because a promoted standby may not
    // know the most recently assigned numbers.
    private static final String JOIN = """
            UPDATE cluster SET database_started_at = pg_postmaster_start_time(),
              last_server_number = last_server_number
                + CASE WHEN database_started_at = pg_postmaster_start_time() THEN 1 ELSE :skip END
            RETURNING last_server_number, receipt_secret
            """;

    /** Joins the cluster that shares this database, or creates it if this is the first server. Needs a transaction. */
    static ClusterRow join(JdbcClient jdbc) {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        jdbc.sql(CREATE).param(secret).update();
        return jdbc.sql(JOIN)
                .param("skip", SKIP_AFTER_RESTART)
                .query((row, n) -> new ClusterRow(row.getInt("last_server_number"), row.getBytes("receipt_secret")))
                .single();
    }
}
