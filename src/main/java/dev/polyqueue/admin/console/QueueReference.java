package dev.polyqueue.admin.console;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;

/**
 * Which queue a request is about. Spring reads it from the path and the query.
 *
 * @param queue the name of the queue, or its key. If several have it, add {@code api}, {@code account} or {@code region}
 * @param api {@code SQS}, {@code OCI} or {@code MNS}. By default, any
 * @param account the account that the queue belongs to. Required to change the queue or its messages
 * @param region the region that the queue is in. By default, any
 */
@ParameterObject
record QueueReference(
        String queue,
        @Nullable String api,
        @Nullable String account,
        @Nullable String region) {

    /** @throws InvalidRequestException if there is no such API */
    static @Nullable Provider provider(@Nullable String api) {
        return api == null
                ? null
                : Stream.of(Provider.values())
                        .filter(provider -> provider.queueApi().name().equalsIgnoreCase(api))
                        .findFirst()
                        .orElseThrow(() -> new InvalidRequestException("api must be SQS, OCI or MNS, not " + api));
    }

    /** The key that is meant if everything is given, else null. */
    @Nullable
    QueueKey key() {
        Provider provider = provider(api);
        return provider == null || account == null || region == null
                ? null
                : new QueueKey(provider, account, region, queue);
    }

    boolean fits(QueueKey key, String name) {
        return (queue.equals(name) || queue.equals(key.name()))
                && (api == null || key.provider() == provider(api))
                && (account == null || account.equals(key.account()))
                && (region == null || region.equals(key.region()));
    }
}
