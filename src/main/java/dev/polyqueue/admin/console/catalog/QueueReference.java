package dev.polyqueue.admin.console.catalog;

import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.engine.queue.QueueKey;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;

/**
 * The queue that a request names. Spring binds it from the path and the query.
 *
 * @param queue the queue's name, key or OCID. If it is ambiguous, add {@code api}, {@code account} or {@code region}
 * @param api the queue's API. Default: any
 * @param account the queue's account, or {@code default}. Required to change the queue or its messages
 * @param region the queue's region. Default: any
 */
@ParameterObject
public record QueueReference(
        String queue,
        @Nullable QueueApi api,
        @Nullable String account,
        @Nullable String region) {

    /** The path of all requests about one queue. */
    public static final String PATH = "/_polyqueue/queues/{queue}";

    /** The key of the queue; null unless the reference is complete. */
    @Nullable
    QueueKey key() {
        return api == null || account == null || region == null
                ? null
                : new QueueKey(api.provider(), account, region, queue);
    }

    boolean matches(QueueCatalog.Entry entry, QueueAdminAdapter adapter) {
        QueueKey key = entry.queue().key();
        return isInScope(key, adapter)
                && (queue.equals(entry.name())
                        || queue.equals(key.name())
                        || queue.equals(adapter.queueId(entry.queue())));
    }

    /** Whether a queue has the API, account and region, whatever its name. */
    boolean isInScope(QueueKey key, QueueAdminAdapter adapter) {
        return (api == null || api.provider() == key.provider())
                && (account == null || adapter.owner(account, null).id().equals(key.account()))
                && (region == null || region.equals(key.region()));
    }
}
