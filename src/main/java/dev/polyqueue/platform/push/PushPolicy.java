package dev.polyqueue.platform.push;

import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.transaction.FailureLog;
import dev.polyqueue.platform.AccountWarningLog;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.hc.client5.http.DnsResolver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the allow-list of push hosts. As the HTTP client's DNS resolver, it checks the exact addresses that are
 * connected to, which defeats DNS rebinding.
 */
public final class PushPolicy implements DnsResolver {

    private static final Logger log = LoggerFactory.getLogger(PushPolicy.class);
    private static final FailureLog failures = new FailureLog(PushPolicy.class);

    private final HostAllowList allowList;
    private final DnsResolver dns;
    private final Executor executor;
    private final Duration timeout;
    private final AccountWarningLog warnings;
    private final Map<String, CompletableFuture<@Nullable Exception>> lookups = new ConcurrentHashMap<>();

    /**
     * @param executor resolves the hosts of pushes and of new subscriptions
     * @param timeout how long a subscribe request waits for the lookup
     */
    PushPolicy(
            HostAllowList allowList, DnsResolver dns, Executor executor, Duration timeout, AccountWarningLog warnings) {
        this.allowList = allowList;
        this.dns = dns;
        this.executor = executor;
        this.timeout = timeout;
        this.warnings = warnings;
    }

    /** @throws ForbiddenHostException if messages may not be posted to one of the host's addresses */
    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
        if (!allowList.allowsByName(host) && !allowList.allowsAnyByAddress()) {
            throw new ForbiddenHostException(host); // no DNS query, which could itself leak data
        }
        InetAddress[] addresses = dns.resolve(host);
        for (InetAddress address : addresses) {
            if (!allowList.allows(host, address)) {
                throw new ForbiddenHostException(host + " (" + address.getHostAddress() + ")");
            }
        }
        return addresses;
    }

    @Override
    public String resolveCanonicalHostname(String host) {
        return host; // only needed for Kerberos
    }

    /**
     * Checks a subscription's endpoint on a secured server. An open server accepts any, as the real services do.
     *
     * @param refusal creates the API's error from a message; it is thrown for an HTTP endpoint whose host is not on the
     *     allow-list
     */
    public void checkEndpoint(Subscription.Endpoint endpoint, Function<String, RuntimeException> refusal) {
        String host = hostOf(endpoint);
        if (host != null && !allowList.privateNetworks() && !allowList.allowsByName(host)) {
            boolean allowed = lookUp(host)
                    .thenApply(Objects::isNull)
                    .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            if (!allowed) {
                throw refusal.apply("Pushing messages to the host " + host
                        + " is not allowed. To allow it, add it to POLYQUEUE_PUSH_HOSTS");
            }
        }
    }

    /** Logs a warning if a new subscription cannot receive messages. Does not block. */
    public void warnIfForbidden(TopicKey topic, Subscription.Draft subscription) {
        String host = hostOf(subscription.endpoint());
        if (host != null && allowList.privateNetworks()) {
            CompletableFuture<?> warned = lookUp(host).thenAccept(failure -> {
                if (failure instanceof ForbiddenHostException) {
                    String warning = "Subscription %s to topic %s will not receive messages: %s"
                            .formatted(subscription.name(), topic.name(), failure.getMessage());
                    log.warn(warning);
                    warnings.add(topic.account(), warning);
                }
            });
            failures.watch(warned, "Cannot check the host {}", host);
        }
    }

    /**
     * Resolves and checks a host. Completes with null if it is allowed, and otherwise with the reason. Callers share a
     * lookup that is in progress, so a host whose lookups hang occupies only one thread.
     */
    CompletableFuture<@Nullable Exception> lookUp(String host) {
        CompletableFuture<@Nullable Exception> failure = new CompletableFuture<>();
        CompletableFuture<@Nullable Exception> inProgress = lookups.putIfAbsent(host, failure);
        if (inProgress != null) {
            return inProgress;
        }
        Consumer<@Nullable Exception> end = reason -> {
            lookups.remove(host);
            failure.complete(reason);
        };
        try {
            executor.execute(() -> end.accept(whyUnreachable(host)));
        } catch (RejectedExecutionException overloaded) {
            end.accept(overloaded);
        }
        return failure;
    }

    private @Nullable Exception whyUnreachable(String host) {
        try {
            resolve(host);
            return null;
        } catch (UnknownHostException refused) {
            return refused;
        } catch (RuntimeException bug) {
            failures.log(bug, "Cannot check the host {}", host);
            return bug;
        }
    }

    private static @Nullable String hostOf(Subscription.Endpoint endpoint) {
        return HttpAddress.of(endpoint.address()).map(HttpAddress::host).orElse(null);
    }
}
