package dev.polyqueue.api;

import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The names that each API uses for queues and messages. */
@Component
public final class ApiNames {

    private final Map<Dialect, ApiDescription> byDialect;

    public ApiNames(List<ApiDescription> apis) {
        this.byDialect = apis.stream().collect(Collectors.toMap(ApiDescription::dialect, api -> api));
    }

    public List<ApiDescription> all() {
        return List.copyOf(byDialect.values());
    }

    public String queueName(Queue queue) {
        return of(queue).queueName(queue);
    }

    public String messageId(Queue queue, long id) {
        return of(queue).messageId(id);
    }

    /** The API that a queue belongs to. */
    public ApiDescription of(Queue queue) {
        return of(queue.key().dialect());
    }

    public ApiDescription of(Dialect dialect) {
        return Objects.requireNonNull(byDialect.get(dialect));
    }

    /** Whether an action asks for messages. */
    public boolean isReceive(Dialect dialect, @Nullable String action) {
        return action != null && of(dialect).receiveActions().contains(action);
    }
}
