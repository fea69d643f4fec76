package dev.polyqueue.engine.function;

import jakarta.persistence.Column;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.time.Duration;
import org.jspecify.annotations.NullUnmarked;

/** The row of a {@link CreatedFunction}. */
@Entity
@Table(name = "created_function")
@NullUnmarked
class CreatedFunctionEntity {

    @EmbeddedId
    private FunctionKey functionKey;

    @Column(name = "timeout_ms")
    private Long timeoutMillis;

    protected CreatedFunctionEntity() {}

    CreatedFunctionEntity(CreatedFunction function) {
        Duration timeout = function.timeout();
        this.functionKey = function.key();
        this.timeoutMillis = timeout == null ? null : timeout.toMillis();
    }

    CreatedFunction toFunction() {
        return new CreatedFunction(functionKey, timeoutMillis == null ? null : Duration.ofMillis(timeoutMillis));
    }
}
