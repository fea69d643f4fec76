package dev.polyqueue.engine.secret;

import dev.polyqueue.engine.database.Transactions;
import jakarta.persistence.EntityManager;
import java.util.function.Supplier;
import org.springframework.stereotype.Service;

/** Makes and finds the secrets that all servers share across restarts. */
@Service
public class ClusterSecretService {

    private final ClusterSecretRepository secrets;
    private final EntityManager entities;
    private final Transactions transactions;

    ClusterSecretService(ClusterSecretRepository secrets, EntityManager entities, Transactions transactions) {
        this.secrets = secrets;
        this.entities = entities;
        this.transactions = transactions;
    }

    /**
     * Returns the secret with the given name, and makes it if there is none. If several servers do that at the same time, one wins and
     * all get the same secret.
     *
     * @param maker runs between two transactions, because it can take longer than one may be idle
     */
    public byte[] getOrMake(String name, Supplier<byte[]> maker) {
        return transactions
                .call(() -> secrets.findById(name))
                .orElseGet(() -> add(name, maker.get()))
                .content();
    }

    private ClusterSecretEntity add(String name, byte[] content) {
        return transactions.call(() -> secrets.findById(name).orElseGet(() -> {
            ClusterSecretEntity made = new ClusterSecretEntity(name, content);
            entities.persist(made); // save() would overwrite a secret that another server has added meanwhile
            return made;
        }));
    }
}
