package dev.polyqueue.store.cluster;

import dev.polyqueue.engine.database.TransactionExecutor;
import dev.polyqueue.engine.queue.ClusterSecrets;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Stores the secrets of the cluster in a table. */
public final class ClusterSecretRows implements ClusterSecrets {

    private final JdbcClient jdbc;
    private final TransactionExecutor transactions;

    public ClusterSecretRows(JdbcClient jdbc, TransactionExecutor transactions) {
        this.jdbc = jdbc;
        this.transactions = transactions;
    }

    /** Makes the secret between two transactions, because that can take longer than one may be idle. */
    @Override
    public byte[] getOrMake(String name, Supplier<byte[]> maker) {
        return transactions.submit(() -> find(name)).join().orElseGet(() -> {
            byte[] made = maker.get();
            return transactions.submit(() -> add(name, made)).join();
        });
    }

    /** Returns the secret of whoever was first. */
    private byte[] add(String name, byte[] content) {
        jdbc.sql("INSERT INTO cluster_secret (name, content) VALUES (?, ?) ON CONFLICT (name) DO NOTHING")
                .param(name)
                .param(content)
                .update();
        return find(name).orElseThrow();
    }

    private Optional<byte[]> find(String name) {
        return jdbc.sql("SELECT content FROM cluster_secret WHERE name = ?")
                .param(name)
                .query((row, n) -> row.getBytes(1))
                .optional();
    }
}
