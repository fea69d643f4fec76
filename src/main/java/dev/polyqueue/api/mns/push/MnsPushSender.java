package dev.polyqueue.api.mns.push;

import dev.polyqueue.api.NearMiss;
import dev.polyqueue.api.mns.Ids;
import dev.polyqueue.api.mns.Limits;
import dev.polyqueue.api.mns.message.MessageContent;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.topic.AttemptResult;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Push;
import dev.polyqueue.engine.topic.PushSender;
import dev.polyqueue.engine.topic.PushSender.Failure;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.platform.push.PushClient;
import dev.polyqueue.platform.push.PushLog;
import dev.polyqueue.platform.push.PushRequest;
import dev.polyqueue.platform.push.PushResult;
import dev.polyqueue.platform.push.SigningKeyService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Delivers MNS topic messages to their subscribers. */
@Component
class MnsPushSender implements PushSender {

    private static final Logger log = LoggerFactory.getLogger(MnsPushSender.class);
    private static final int MAX_CACHED_RETRIES = 100;
    /** The largest message whose request is cached. Cached requests are outside the memory budget. */
    private static final int MAX_CACHED_BYTES = 4 << 10;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The cache key for the retries of a push within one second. */
    private record Retry(long publicationId, Subscription subscription, long second) {}

    private final PushLog pushLog;
    private final InstantSource clock;
    private final PushClient client;
    private final Map<Retry, PushRequest> retries = new ConcurrentHashMap<>();
    private final SigningKeyService keys;

    MnsPushSender(PushClient client, SigningKeyService keys, PushLog pushLog, InstantSource wallClock) {
        this.client = client;
        this.keys = keys;
        this.clock = wallClock;
        this.pushLog = pushLog;
    }

    @Override
    public Provider provider() {
        return Provider.ALIBABA;
    }

    @Override
    public Optional<String> whySkipped(Topic topic, Subscription subscription, Publication.Draft draft) {
        String tag = draft.tag();
        if (subscription.wants(tag)) {
            return Optional.empty();
        }
        String wanted = Objects.requireNonNull(subscription.definition().tag());
        return Optional.of("its filter tag \"" + wanted + "\" does not match: "
                + (tag == null
                        ? "the message has no tag"
                        : "the message's tag is \"" + tag + '"' + NearMiss.ofValue(tag, wanted)));
    }

    /** Refuses a message without a group for a FIFO queue (management contract section 7). */
    @Override
    public Optional<String> refusal(Push push, Queue queue) {
        return queue.isFifo() && messageGroup(push) == null
                ? Optional.of("the message has no MessageGroupId, which the FIFO queue "
                        + queue.key().name() + " requires")
                : Optional.empty();
    }

    /** Uses the queue's delay and the default priority (contract section 4.4). */
    @Override
    public NewMessage write(Push push, Queue queue) {
        NotifyContentFormat format =
                NotifyContentFormat.valueOf(push.subscription().format());
        Publication.Draft published = push.publication().draft();
        byte[] body = format == NotifyContentFormat.SIMPLIFIED
                ? published.body()
                : Notification.of(push).body(format);
        long delayMillis = queue.settings().delay().toMillis();
        long id = push.publication().id();
        return new MessageContent(body, published.attributes())
                .toForwardedMessage(queue, delayMillis, Limits.DEFAULT_PRIORITY, id);
    }

    private static @Nullable String messageGroup(Push push) {
        return MessageContent.messageGroupId(push.publication().draft().attributes());
    }

    /**
     * Posts messages to HTTP endpoints. Those for mail, SMS and push endpoints are only logged (contract section 4.5).
     */
    @Override
    public CompletableFuture<AttemptResult> send(Push push) {
        Optional<HttpAddress> to = HttpAddress.of(push.subscription().endpoint().address());
        if (to.isPresent()) {
            return client.post(to.get().host(), TIMEOUT, () -> request(push))
                    .thenApply(result -> resultOf(push, result));
        }
        log.info(
                "Did not send message {} from topic {} to subscription {} at {}: only queue and HTTP"
                        + " endpoints are supported",
                Ids.ofMessage(push.publication().id()),
                push.topic().key().name(),
                push.subscription().name(),
                push.subscription().endpoint().address());
        return CompletableFuture.completedFuture(AttemptResult.ACCEPTED);
    }

    /**
     * Creates a signed request, or reuses one for a retry within the same second. That happens only when a test
     * advances the account's clock, and is worthwhile because signing takes half as long as sending.
     */
    private PushRequest request(Push push) {
        long now = clock.millis();
        if (push.failures() == 0 || push.publication().draft().body().length > MAX_CACHED_BYTES) {
            return MnsPushRequests.of(push, keys.key(), now);
        }
        Retry retry = new Retry(push.publication().id(), push.subscription(), TimeUnit.MILLISECONDS.toSeconds(now));
        PushRequest cached = retries.get(retry);
        if (cached == null) {
            retries.keySet().removeIf(old -> old.second != retry.second || retries.size() >= MAX_CACHED_RETRIES);
            cached = MnsPushRequests.of(push, keys.key(), now);
            retries.put(retry, cached);
        }
        return cached;
    }

    @Override
    public Optional<Failure> latestFailure(Subscription subscription) {
        return pushLog.latestFailure(subscription);
    }

    @Override
    public void ended(Push push, Push.Outcome outcome, @Nullable String reason) {
        if (reason != null) {
            pushLog.failed(push, reason);
        } else if (push.subscription().endpoint().queue() != null) {
            pushLog.succeeded(push);
        }
        if (outcome == Push.Outcome.DROPPED) {
            pushLog.dropped(push, Ids.ofMessage(push.publication().id()));
        }
    }

    /** A failure is logged when the attempt has {@linkplain #ended ended}. */
    private AttemptResult resultOf(Push push, PushResult result) {
        String failure = result.failure();
        if (failure != null) {
            return AttemptResult.failed(failure);
        }
        pushLog.succeeded(push);
        return AttemptResult.ACCEPTED;
    }
}
