package dev.polyqueue.engine.function;

import jakarta.persistence.Column;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.NullUnmarked;

/** A function. Everything outside its transaction uses the immutable {@link RemoteFunction}. */
@Entity
@Table(name = "remote_function")
@NullUnmarked
class FunctionEntity {

    @EmbeddedId
    private FunctionKey functionKey;

    private String endpoint;
    private Integer concurrency;

    @Column(name = "timeout_ms")
    private Long timeoutMillis;

    private boolean allowEmptyAnswer;
    private boolean attached;

    private UUID handlerId;
    private String handlerEndpoint;
    private Integer handlerConcurrency;

    protected FunctionEntity() {}

    FunctionEntity(FunctionKey key, FunctionDefinition definition, boolean attached) {
        this.functionKey = key;
        this.attached = attached;
        define(definition);
    }

    final void define(FunctionDefinition definition) {
        Duration timeout = definition.timeout();
        endpoint = definition.endpoint();
        concurrency = definition.concurrency();
        timeoutMillis = timeout == null ? null : timeout.toMillis();
        allowEmptyAnswer = definition.allowEmptyAnswer();
    }

    /** @param handler null to remove it */
    void setHandler(RemoteFunction.Handler handler) {
        handlerId = handler == null ? null : handler.id();
        handlerEndpoint = handler == null ? null : handler.endpoint();
        handlerConcurrency = handler == null ? null : handler.concurrency();
    }

    RemoteFunction toFunction() {
        Duration timeout = timeoutMillis == null ? null : Duration.ofMillis(timeoutMillis);
        return new RemoteFunction(
                functionKey,
                new FunctionDefinition(endpoint, concurrency, timeout, allowEmptyAnswer),
                attached,
                handlerId == null ? null : new RemoteFunction.Handler(handlerId, handlerEndpoint, handlerConcurrency));
    }
}
