package dev.polyqueue.api;

import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.metrics.DisplayNameResolver;
import dev.polyqueue.security.keys.QueueNameResolver;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Looks up each API's adapter and action catalog, and through them its names for queues, messages and actions. */
@Component
public final class ApiRegistry implements QueueNameResolver, DisplayNameResolver {

    private final Map<Provider, QueueAdminAdapter> byProvider;
    private final Map<Api, ActionCatalog> catalogs;

    public ApiRegistry(List<QueueAdminAdapter> apis, List<ActionCatalog> catalogs) {
        this.byProvider = apis.stream().collect(Collectors.toMap(QueueAdminAdapter::provider, api -> api));
        this.catalogs = catalogs.stream().collect(Collectors.toMap(ActionCatalog::api, catalog -> catalog));
    }

    /** The APIs that have queues. */
    public List<QueueAdminAdapter> all() {
        return List.copyOf(byProvider.values());
    }

    @Override
    public String queueName(Queue queue) {
        return of(queue).queueName(queue);
    }

    @Override
    public Map<String, String> consumerGroupNames(Queue queue) {
        return of(queue) instanceof QueueAdminAdapter.ConsumerGroupActions api
                ? queue.consumerGroups().stream()
                        .collect(Collectors.toMap(ConsumerGroup::name, group -> api.shortGroupName(queue, group)))
                : Map.of();
    }

    public String messageId(Queue queue, long id) {
        return of(queue).messageId(id);
    }

    /** The API that a queue belongs to. */
    public QueueAdminAdapter of(Queue queue) {
        return of(queue.key().provider());
    }

    public QueueAdminAdapter of(Provider provider) {
        return Objects.requireNonNull(byProvider.get(provider));
    }

    /** The action catalogs of all APIs, including those without queues. */
    public List<ActionCatalog> catalogs() {
        return List.copyOf(catalogs.values());
    }

    public ActionCatalog catalog(Api api) {
        return Objects.requireNonNull(catalogs.get(api));
    }

    /** Whether an action receives messages. */
    public boolean isReceive(Api api, @Nullable String action) {
        return action != null && catalog(api).receiveActions().contains(action);
    }
}
