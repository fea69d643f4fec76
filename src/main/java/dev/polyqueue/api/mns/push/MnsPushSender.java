package dev.polyqueue.api.mns.push;

import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.secret.ClusterSecretService;
import dev.polyqueue.engine.topic.Push;
import dev.polyqueue.engine.topic.PushSender;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.api.mns.HttpAddress;
import dev.polyqueue.api.mns.Ids;
import dev.polyqueue.api.mns.MessageContent;
import dev.polyqueue.api.mns.SubscriptionAttributes.ContentFormat;
import dev.polyqueue.api.mns.push.PushRequest.Notification;
import dev.polyqueue.platform.web.PoolThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/** Delivers messages of MNS topics to their subscribers. */
final class MnsPushSender implements PushSender, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(MnsPushSender.class);
    private static final IOException NO_QUEUE = new IOException("the queue does not exist, or sending to it failed");
    private static final int THREADS = 8;
    private static final long IDLE_SECONDS = 30;
    private static final int MAX_KEPT_RETRIES = 100;
    /** The threads of the HTTP client get it, because Tomcat reports those with its own as a leak when it stops. */
    private static final ClassLoader LOADER = MnsPushSender.class.getClassLoader();

    /** A retry in some second. */
    private record Retry(long publicationId, Subscription subscription, long second) {}

    private final PushLog pushLog;
    private final InstantSource clock;
    private final ThreadPoolExecutor executor;
    private final PushSettings settings;
    private final Map<Retry, PushRequest> retries = new ConcurrentHashMap<>();
    private final SingletonSupplier<SigningKey> key;

    /** Created on first use, because most servers never post. */
    private final SingletonSupplier<HttpPost> post = SingletonSupplier.of(this::createPost);

    MnsPushSender(ClusterSecretService secrets, PushSettings settings, InstantSource clock) {
        this.key = SingletonSupplier.of(() -> SigningKey.of(secrets));
        this.settings = settings;
        this.clock = clock;
        this.executor = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new PoolThreadFactory("push-post"));
        executor.allowCoreThreadTimeOut(true);
        this.pushLog = new PushLog(System::nanoTime, CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES, executor));
    }

    @Override
    public Dialect dialect() {
        return Dialect.MNS;
    }

    /** Uses the queue's delay and the default priority (contract section 4.4). */
    @Override
    public NewMessage write(Push push, Queue queue) {
        ContentFormat format = ContentFormat.valueOf(push.subscription().format());
        return new NewMessage(
                Notification.of(push).body(format),
                push.publication().draft().attributes(),
                queue.settings().delay().toMillis(),
                MessageContent.DEFAULT_PRIORITY,
                null,
                null,
                null);
    }

    /** Posts messages to HTTP endpoints. Those for mail, SMS and push endpoints are only logged (contract section 4.5). */
    @Override
    public CompletableFuture<Boolean> send(Push push) {
        if (StringUtils.startsWithIgnoreCase(push.subscription().endpoint().address(), "http")) {
            return post.obtain()
                    .send(() -> request(push))
                    .whenComplete((taken, failure) -> logResult(push, failure))
                    .thenApply(taken -> true);
        }
        log.info(
                "Did not send message {} of topic {} to subscription {} at {}: only queues and HTTP are supported",
                Ids.ofMessage(push.publication().id()),
                push.topic().key().name(),
                push.subscription().name(),
                push.subscription().endpoint().address());
        return CompletableFuture.completedFuture(true);
    }

    /**
     * Creates a signed request. A push is retried within the same second only if the clock of its account is being moved. Then the
     * request is used again, because signing takes half as long as sending.
     */
    private PushRequest request(Push push) {
        long now = clock.millis();
        if (push.failures() == 0) {
            return PushRequest.of(push, key.obtain(), now);
        }
        Retry retry = new Retry(push.publication().id(), push.subscription(), TimeUnit.MILLISECONDS.toSeconds(now));
        PushRequest known = retries.get(retry);
        if (known == null) {
            retries.keySet().removeIf(old -> old.second != retry.second || retries.size() >= MAX_KEPT_RETRIES);
            known = PushRequest.of(push, key.obtain(), now);
            retries.put(retry, known);
        }
        return known;
    }

    @Override
    public Optional<Failure> latestFailure(Subscription subscription) {
        return pushLog.latestFailure(subscription);
    }

    @Override
    public void ended(Push push, Push.Outcome outcome) {
        if (push.subscription().endpoint().queue() != null) {
            logResult(push, outcome == Push.Outcome.DELIVERED ? null : NO_QUEUE);
        }
        if (outcome == Push.Outcome.DROPPED) {
            pushLog.dropped(push);
        }
    }

    private void logResult(Push push, @Nullable Throwable failure) {
        if (failure == null) {
            pushLog.succeeded(push);
        } else {
            pushLog.failed(push, PushLog.reason(failure, settings.timeout()));
        }
    }

    /** Logs a warning if messages may not be posted to the endpoint. */
    @Override
    public void subscribed(TopicKey topic, Subscription.Draft subscription) {
        Optional<HttpAddress> address = HttpAddress.of(subscription.endpoint().address());
        address.ifPresent(to -> executor.execute(() -> {
            try {
                post.obtain().resolveAllowed(to.host());
            } catch (HttpPost.ForbiddenHost forbidden) {
                log.warn(
                        "Subscription {} of topic {} will receive no messages: {}",
                        subscription.name(),
                        topic.name(),
                        forbidden.getMessage());
            } catch (UnknownHostException unknown) {
                log.debug("Cannot resolve the host of a new endpoint yet: {}", to.host());
            }
        }));
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    /** The certificate in PEM format. The first call reads it from the database and blocks. */
    byte[] certificate() {
        return key.obtain().certificate();
    }

    private HttpPost createPost() {
        ClassLoader before = ClassUtils.overrideThreadContextClassLoader(LOADER);
        HttpPost created = new HttpPost(
                executor, Destinations.of(settings.hosts()), InetAddress::getAllByName, settings.timeout());
        if (before != null) {
            Thread.currentThread().setContextClassLoader(before);
        }
        return created;
    }
}
