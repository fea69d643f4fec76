package dev.polyqueue.engine.secret;

import dev.polyqueue.engine.transaction.TransactionRunner;
import jakarta.persistence.EntityManager;
import java.util.function.Supplier;
import org.springframework.stereotype.Service;

/** Creates and finds the secrets that all servers share and that survive restarts. */
@Service
public class ClusterSecretService {

    private final ClusterSecretRepository secrets;
    private final EntityManager entities;
    private final TransactionRunner transactions;

    ClusterSecretService(ClusterSecretRepository secrets, EntityManager entities, TransactionRunner transactions) {
        this.secrets = secrets;
        this.entities = entities;
        this.transactions = transactions;
    }

    /**
     * Returns the named secret, creating it if it does not exist. If several servers create it at the same time, one
     * wins and all of them get its secret.
     *
     * @param generator runs outside a transaction, because it can take longer than a transaction may be idle
     */
    public byte[] getOrCreate(String name, Supplier<byte[]> generator) {
        return transactions
                .call(() -> secrets.findById(name))
                .orElseGet(() -> add(name, generator.get()))
                .content();
    }

    private ClusterSecretEntity add(String name, byte[] content) {
        return transactions.call(() -> secrets.findById(name).orElseGet(() -> {
            ClusterSecretEntity created = new ClusterSecretEntity(name, content);
            entities.persist(created); // save() would overwrite a secret that another server has added meanwhile
            return created;
        }));
    }
}
