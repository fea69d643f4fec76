package dev.polyqueue.engine.account;

import jakarta.persistence.EntityManager;
import java.util.Map;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Reads and changes the attributes of accounts. */
@Service
@Transactional
public class AccountAttributesService {

    private final AccountAttributesRepository repository;
    private final EntityManager entities;

    AccountAttributesService(AccountAttributesRepository repository, EntityManager entities) {
        this.repository = repository;
        this.entities = entities;
    }

    /** Returns the account's attributes, which only the API interprets; empty if none were ever set. */
    public Map<String, String> attributes(Account account) {
        return repository
                .findById(account)
                .map(AccountAttributesEntity::attributes)
                .orElse(Map.of());
    }

    /** Sets the given attributes and leaves the others unchanged. */
    public void change(Account account, Map<String, String> changes) {
        AccountAttributesEntity entity =
                repository.findForUpdateByAccount(account).orElseGet(() -> new AccountAttributesEntity(account));
        entity.putAll(changes);
        entities.persist(entity); // save() would overwrite the attributes of a concurrent first change
    }
}
