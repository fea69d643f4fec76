package dev.polyqueue.api;

import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.security.keys.QueueNames;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Looks up each API's adapter and action catalog, and through them its names for queues, messages and actions. */
@Component
public final class ApiNames implements QueueNames {

    private final Map<Dialect, QueueAdminAdapter> byDialect;
    private final Map<Dialect, ActionCatalog> catalogs;

    public ApiNames(List<QueueAdminAdapter> apis, List<ActionCatalog> catalogs) {
        this.byDialect = apis.stream().collect(Collectors.toMap(QueueAdminAdapter::dialect, api -> api));
        this.catalogs = catalogs.stream().collect(Collectors.toMap(ActionCatalog::dialect, catalog -> catalog));
    }

    /** The APIs that have queues. */
    public List<QueueAdminAdapter> all() {
        return List.copyOf(byDialect.values());
    }

    @Override
    public String queueName(Queue queue) {
        return of(queue).queueName(queue);
    }

    public String messageId(Queue queue, long id) {
        return of(queue).messageId(id);
    }

    /** The API that a queue belongs to. */
    public QueueAdminAdapter of(Queue queue) {
        return of(queue.key().dialect());
    }

    public QueueAdminAdapter of(Dialect dialect) {
        return Objects.requireNonNull(byDialect.get(dialect));
    }

    /** The action catalogs of all APIs, including those without queues. */
    public List<ActionCatalog> catalogs() {
        return List.copyOf(catalogs.values());
    }

    public ActionCatalog catalog(Dialect dialect) {
        return Objects.requireNonNull(catalogs.get(dialect));
    }

    /** Whether an action receives messages. */
    public boolean isReceive(Dialect dialect, @Nullable String action) {
        return action != null && catalog(dialect).receiveActions().contains(action);
    }
}
