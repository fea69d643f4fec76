package dev.polyqueue.platform.cluster;

import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.security.SecureRandom;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

/**
 * Joins the servers that share the database: at startup, and again if the database is replaced, because it may then
 * have forgotten which numbers are taken.
 */
@Service
class ClusterMembership {

    private static final int SECRET_BYTES = 32;

    private static final String CREATE = """
            INSERT INTO cluster (id, last_server_number, receipt_secret) VALUES (1, 0, ?)
            ON CONFLICT (id) DO NOTHING
            """;

    /** Takes the next server number. The row stays locked, so servers join one at a time. */
    private static final String JOIN = """
            UPDATE cluster SET last_server_number = last_server_number + 1
            RETURNING last_server_number, receipt_secret
            """;

    private record Member(int serverNumber, byte[] receiptSecret) {}

    private final JdbcClient jdbc;
    private final TransactionRunner transactions;
    private final SequenceRepository sequences;
    private volatile Member member;

    ClusterMembership(JdbcClient jdbc, TransactionRunner transactions, SequenceRepository sequences) {
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.sequences = sequences;
        this.member = transactions.call(this::join);
    }

    @EventListener(DatabaseReplacedEvent.class)
    @Order(Ordered.HIGHEST_PRECEDENCE)
    void rejoin() {
        member = transactions.call(this::join);
    }

    private Member join() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        jdbc.sql(CREATE).param(secret).update();
        Member joined = jdbc.sql(JOIN)
                .query((row, n) -> new Member(row.getInt("last_server_number"), row.getBytes("receipt_secret")))
                .single();
        sequences.raiseAboveIdsInUse();
        return joined;
    }

    /** A number that no other running server has. */
    int serverNumber() {
        return member.serverNumber;
    }

    /** The secret that authenticates receipt handles, which all servers share. */
    byte[] receiptSecret() {
        return member.receiptSecret;
    }
}
