package dev.polyqueue.engine.function;

import jakarta.persistence.Column;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.time.Duration;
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

    RemoteFunction toFunction() {
        Duration timeout = timeoutMillis == null ? null : Duration.ofMillis(timeoutMillis);
        return new RemoteFunction(
                functionKey, new FunctionDefinition(endpoint, concurrency, timeout, allowEmptyAnswer), attached);
    }
}
