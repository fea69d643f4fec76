package dev.polyqueue.engine.workrequest;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.sql.JsonMapConverter;
import dev.polyqueue.engine.workrequest.WorkRequest.Retry;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Map;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.NullUnmarked;

/** A stored {@link WorkRequest}. */
@Entity
@Table(name = "work_request")
@NullUnmarked
class WorkRequestEntity {

    @Id
    private String id;

    @Enumerated(EnumType.STRING)
    private Provider provider;

    private String account;
    private String operation;
    private String owner;

    @Convert(converter = JsonMapConverter.class)
    @ColumnTransformer(write = "?::jsonb")
    @Column(columnDefinition = "jsonb")
    private Map<String, String> attributes;

    private String retryScope;
    private String retryToken;
    private String fingerprint;
    private Instant acceptedAt;
    private Instant finishedAt;

    protected WorkRequestEntity() {}

    WorkRequestEntity(WorkRequest request) {
        this.id = request.id();
        this.provider = request.provider();
        this.account = request.account();
        this.operation = request.operation();
        this.owner = request.owner();
        this.attributes = request.attributes();
        if (request.retry() != null) {
            this.retryScope = request.retry().scope();
            this.retryToken = request.retry().token();
            this.fingerprint = request.retry().fingerprint();
        }
        this.acceptedAt = Instant.ofEpochMilli(request.acceptedAt());
        this.finishedAt = Instant.ofEpochMilli(request.finishedAt());
    }

    WorkRequest toWorkRequest() {
        Retry retry = retryToken == null ? null : new Retry(retryScope, retryToken, fingerprint);
        return new WorkRequest(
                id,
                provider,
                account,
                operation,
                owner,
                attributes,
                retry,
                acceptedAt.toEpochMilli(),
                finishedAt.toEpochMilli());
    }
}
