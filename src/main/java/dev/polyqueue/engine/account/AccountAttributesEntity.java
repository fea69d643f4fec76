package dev.polyqueue.engine.account;

import dev.polyqueue.engine.sql.JsonMapConverter;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.util.HashMap;
import java.util.Map;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.NullUnmarked;

/** Account-wide settings, such as the bucket for MNS logs. */
@Entity
@Table(name = "account_attributes")
@NullUnmarked
class AccountAttributesEntity {

    @EmbeddedId
    private Account account;

    @Convert(converter = JsonMapConverter.class)
    @ColumnTransformer(write = "?::jsonb")
    @Column(columnDefinition = "jsonb")
    private Map<String, String> attributes = Map.of();

    protected AccountAttributesEntity() {}

    AccountAttributesEntity(Account account) {
        this.account = account;
    }

    Map<String, String> attributes() {
        return attributes;
    }

    void putAll(Map<String, String> changes) {
        Map<String, String> merged = new HashMap<>(attributes);
        merged.putAll(changes);
        attributes = merged;
    }
}
