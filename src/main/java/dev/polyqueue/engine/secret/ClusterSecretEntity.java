package dev.polyqueue.engine.secret;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.NullUnmarked;

/** A named secret. */
@Entity
@Table(name = "cluster_secret")
@NullUnmarked
class ClusterSecretEntity {

    @Id
    private String name;

    private byte[] content;

    protected ClusterSecretEntity() {}

    ClusterSecretEntity(String name, byte[] content) {
        this.name = name;
        this.content = content;
    }

    byte[] content() {
        return content;
    }
}
