package dev.polyqueue.platform.cluster;

import dev.polyqueue.engine.StoreUnavailableException;
import dev.polyqueue.engine.time.UniqueIdGenerator;
import dev.polyqueue.engine.transaction.DatabaseReplacedEvent;
import dev.polyqueue.engine.transaction.Outage;
import dev.polyqueue.engine.transaction.TransactionRunner;
import java.security.SecureRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

/**
 * Joins the servers that share the database: at startup, and again if the database is replaced, because it may then
 * have forgotten which numbers are taken. Message IDs hold only a number's lowest bits, so a server also joins again
 * before those of a newer server could equal its own.
 */
@Service
class ClusterMembership {

    private static final Logger log = LoggerFactory.getLogger(ClusterMembership.class);
    private static final int SECRET_BYTES = 32;

    /** Leaves room for the servers that join between two checks. */
    private static final int MAX_LAG = UniqueIdGenerator.MAX_SERVER_DISTANCE * 3 / 4;

    private static final String CREATE = """
            INSERT INTO cluster (id, last_server_number, receipt_secret) VALUES (1, 0, ?)
            ON CONFLICT (id) DO NOTHING
            """;

    /** Takes the next server number. */
    private static final String JOIN = """
            UPDATE cluster SET last_server_number = last_server_number + 1
            RETURNING last_server_number, receipt_secret
            """;

    private static final String LATEST = "SELECT last_server_number FROM cluster";

    private record Member(int serverNumber, byte[] receiptSecret) {}

    private final JdbcClient jdbc;
    private final TransactionRunner transactions;
    private final SequenceService sequences;
    private volatile Member member;

    ClusterMembership(JdbcClient jdbc, TransactionRunner transactions, SequenceService sequences) {
        this.jdbc = jdbc;
        this.transactions = transactions;
        this.sequences = sequences;
        this.member = transactions.call(this::join);
        try {
            sequences.raiseAboveIdsInUse();
        } catch (StoreUnavailableException locked) { // the database refuses a used ID, so it is safe to go on
            log.warn("Cannot check whether the sequences are behind their tables: {}", Outage.reason(locked));
        }
    }

    @EventListener(DatabaseReplacedEvent.class)
    @Order(Ordered.HIGHEST_PRECEDENCE)
    void rejoin() {
        member = transactions.call(this::join);
        sequences.raiseAboveIdsInUse();
    }

    @Scheduled(fixedDelay = 1_000, initialDelay = 1_000)
    void keepNumberRecent() {
        int latest =
                transactions.call(() -> jdbc.sql(LATEST).query(Integer.class).single());
        if (latest - member.serverNumber >= MAX_LAG) {
            member = transactions.call(this::join);
        }
    }

    private Member join() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        jdbc.sql(CREATE).param(secret).update();
        return jdbc.sql(JOIN)
                .query((row, _) -> new Member(row.getInt("last_server_number"), row.getBytes("receipt_secret")))
                .single();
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
