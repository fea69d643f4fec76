package dev.polyqueue.api.aws.sns.delivery;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.polyqueue.api.aws.MessageIds;
import dev.polyqueue.api.aws.filter.FilterDeadline;
import dev.polyqueue.api.aws.lambda.Endpoint;
import dev.polyqueue.api.aws.sns.SnsSettings;
import dev.polyqueue.api.aws.sns.SubscriptionArn;
import dev.polyqueue.api.aws.sns.TopicAttributes;
import dev.polyqueue.api.aws.sns.function.FunctionDelivery;
import dev.polyqueue.api.aws.sns.function.FunctionRetries;
import dev.polyqueue.api.aws.sns.http.DeliveryPolicy;
import dev.polyqueue.api.aws.sns.http.HttpDelivery;
import dev.polyqueue.api.aws.sns.http.HttpMessage;
import dev.polyqueue.api.aws.sns.signature.MessageSigner;
import dev.polyqueue.api.aws.sns.signature.UnsubscribeLinkSigner;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionAttributes;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionProtocol;
import dev.polyqueue.api.aws.sns.subscription.attribute.SubscriptionStatus;
import dev.polyqueue.api.aws.sqs.message.SqsServiceSender;
import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.service.SendRequest;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.AttemptResult;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Push;
import dev.polyqueue.engine.topic.PushSender;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.AccountWarningLog;
import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.platform.push.PushLog;
import dev.polyqueue.platform.push.PushResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Delivers SNS messages to queues, HTTP endpoints and functions (contract section 5). */
@Component
class SnsPushSender implements PushSender {

    private static final Logger log = LoggerFactory.getLogger(SnsPushSender.class);

    /** The {@code SenderId} of messages in queues. */
    private static final String SENDER_ID = "AIDAPOLYQUEUESNS00000";

    /** Lambda's limit on the event of an asynchronous invocation. */
    private static final int MAX_EVENT_BYTES = 1 << 20;

    private final QueueAccess access;
    private final SqsServiceSender sqs;
    private final HttpDelivery http;
    private final FunctionDelivery functions;
    private final MessageSigner signer;
    private final UnsubscribeLinkSigner links;
    private final PushLog pushLog;
    private final AccountWarningLog warnings;
    private final SnsSettings settings;
    private final ClockRegistry clocks;

    /**
     * Rendered notifications by publication ID, so that all subscribers share one signature. The values are weak
     * because their memory is not reserved; after a garbage collection, rendering again gives the same bytes.
     */
    private final Cache<Long, Notification> notifications =
            Caffeine.newBuilder().weakValues().executor(Runnable::run).build();

    /** The effective delivery policies, by topic snapshot (compared by identity) and subscription ID. */
    private final LoadingCache<Topic, Map<Long, DeliveryPolicy>> policies =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build(_ -> new ConcurrentHashMap<>());

    private final LogRateLimiter logLimiter = LogRateLimiter.once();

    SnsPushSender(
            QueueAccess access,
            SqsServiceSender sqs,
            HttpDelivery http,
            FunctionDelivery functions,
            MessageSigner signer,
            UnsubscribeLinkSigner links,
            PushLog pushLog,
            AccountWarningLog warnings,
            SnsSettings settings,
            ClockRegistry clocks) {
        this.access = access;
        this.sqs = sqs;
        this.http = http;
        this.functions = functions;
        this.signer = signer;
        this.links = links;
        this.pushLog = pushLog;
        this.warnings = warnings;
        this.settings = settings;
        this.clocks = clocks;
    }

    @Override
    public Provider provider() {
        return Provider.AWS;
    }

    @Override
    public Optional<String> whySkipped(Topic topic, Subscription subscription, Publication.Draft draft) {
        return Subscribers.whySkipped(
                subscription, new SnsMessage(draft), new FilterDeadline(settings.filterTimeout()));
    }

    /** Refuses a message that SendMessage would refuse (contract sections 5.2, 8). */
    @Override
    public Optional<String> refusal(Push push, Queue queue) {
        return access.refusal(push, queue)
                .or(() -> whyQueueRefuses(push, queue)
                        .map(reason -> "the queue " + queue.key().name() + " rejected it: " + reason));
    }

    private Optional<String> whyQueueRefuses(Push push, Queue queue) {
        if (queue.isFifo() && !push.topic().isFifo()) {
            return Optional.of("a FIFO queue accepts messages only from FIFO topics");
        }
        int limit = queue.settings().maximumMessageSize();
        // Checked first: rendering such an envelope would take many times the memory that its request reserved
        if (!isConfirmation(push)
                && !attributes(push).raw()
                && notification(push).escapeBytes() > limit) {
            return Optional.of(
                    "its escaped control characters alone exceed the queue's MaximumMessageSize of " + limit);
        }
        Payload payload = payload(push);
        long size = payload.size(links.linkEnd(push.subscription()));
        return size > limit
                ? Optional.of("it is " + size + " bytes, but the queue's MaximumMessageSize is " + limit)
                : payload.whyInvalid().get();
    }

    @Override
    public Optional<String> deadLetterRefusal(Push push, Queue queue) {
        return refusal(push, queue);
    }

    /** Builds the queue message, with the group ID and deduplication ID of contract section 5.3. */
    @Override
    public NewMessage write(Push push, Queue queue) {
        String group = system(push, SnsMessage.MESSAGE_GROUP_ID);
        String deduplicationId = system(push, SnsMessage.DEDUPLICATION_ID);
        if (push.topic().isFifo() && !queue.isFifo()) {
            group = null;
            deduplicationId = null;
        } else if (queue.isFifo() && isConfirmation(push)) {
            group = push.subscription().name();
            deduplicationId = messageId(push);
        }
        Payload payload = payload(push);
        return SqsServiceSender.message(
                queue,
                SENDER_ID,
                payload.body(links.linkEnd(push.subscription())),
                payload.attributes(),
                system(push, SnsMessage.TRACE_HEADER),
                group,
                deduplicationId);
    }

    @Override
    public List<SendRequest> route(Queue queue, NewMessage message) {
        return sqs.route(queue, message);
    }

    @Override
    public void writeSequence(Push push, NewMessage message, long sequence) {
        if (!attributes(push).raw()) {
            Notification.writeSequence(message.body(), sequence);
        }
    }

    /**
     * Posts a message to an HTTP endpoint, or invokes a function. Messages for other protocols are discarded without an
     * error (contract section 3.1).
     */
    @Override
    public CompletableFuture<AttemptResult> send(Push push) {
        SubscriptionAttributes attributes = attributes(push);
        if (!isConfirmation(push) && attributes.status() != SubscriptionStatus.CONFIRMED) {
            return CompletableFuture.completedFuture(AttemptResult.discarded("its endpoint has unsubscribed"));
        }
        if (attributes.protocol() == SubscriptionProtocol.LAMBDA) {
            return invoke(push);
        }
        if (!attributes.protocol().isHttp()) {
            return discard(
                    push,
                    "Polyqueue does not deliver over the "
                            + attributes.protocol().wireName() + " protocol");
        }
        DeliveryPolicy policy = policy(push.topic(), push.subscription());
        return http.post(push.subscription().endpoint().address(), policy, () -> httpMessage(push))
                .thenApply(SnsPushSender::resultOf);
    }

    private CompletableFuture<AttemptResult> invoke(Push push) {
        Optional<String> refusal = functions.refusal(push.topic(), push.subscription());
        if (refusal.isPresent()) { // SNS does not retry after a client error
            return CompletableFuture.completedFuture(AttemptResult.failedPermanently(refusal.get()));
        }
        Endpoint endpoint =
                functions.endpointOf(push.topic(), push.subscription()).orElse(null);
        if (endpoint == null && functions.isDeclared(push.topic(), push.subscription())) {
            return CompletableFuture.completedFuture(AttemptResult.failed(FunctionDelivery.NO_HANDLER));
        }
        if (endpoint == null) {
            String reason = FunctionDelivery.whyNoEndpoint(push.subscription());
            warnOfNoDelivery(push, reason);
            return CompletableFuture.completedFuture(AttemptResult.failed(reason));
        }
        // As for a queue, rendering such an event would take many times the memory that its push has reserved
        if (notification(push).escapeBytes() > MAX_EVENT_BYTES) {
            return CompletableFuture.completedFuture(AttemptResult.failedPermanently(
                    "its escaped control characters alone exceed the event size limit of " + MAX_EVENT_BYTES
                            + " bytes"));
        }
        return functions.invoke(
                push.topic(),
                endpoint,
                () -> notification(push).event(push.subscription(), links.linkEnd(push.subscription())));
    }

    private CompletableFuture<AttemptResult> discard(Push push, String reason) {
        warnOfNoDelivery(push, reason);
        return CompletableFuture.completedFuture(AttemptResult.discarded(reason));
    }

    private void warnOfNoDelivery(Push push, String reason) {
        String warning = "Subscription %s to topic %s is not receiving messages: %s"
                .formatted(push.subscription().name(), push.topic().key().name(), reason);
        // A test awaits texts and mails as events, and expects nothing to be sent
        if (!attributes(push).protocol().isForPeople()) {
            warnings.add(push.topic().account(), warning);
        }
        if (logLimiter.tryAcquire(push.subscription().id())) {
            log.warn(warning);
        }
    }

    private HttpMessage httpMessage(Push push) {
        SubscriptionArn arn =
                SubscriptionArn.of(push.topic().key(), push.subscription().name());
        return new HttpMessage(
                isConfirmation(push) ? Objects.requireNonNull(system(push, "Type")) : Notification.TYPE,
                messageId(push),
                arn.topic().toString(),
                arn.toString(),
                payload(push).body(links.linkEnd(push.subscription())),
                attributes(push).raw(),
                system(push, SnsMessage.TRACE_HEADER));
    }

    private static AttemptResult resultOf(PushResult posted) {
        String failure = posted.failure();
        if (failure == null) {
            return AttemptResult.ACCEPTED;
        }
        return HttpDelivery.isPermanent(posted)
                ? AttemptResult.failedPermanently(failure)
                : AttemptResult.failed(failure);
    }

    /** A message that a queue refuses is not retried (contract section 5.7). */
    @Override
    public OptionalLong retryDelayMillis(Push push) {
        SubscriptionProtocol protocol = attributes(push).protocol();
        if (protocol == SubscriptionProtocol.LAMBDA) {
            return FunctionRetries.ifNotReached(push, clocks.now(push.topic().account()));
        }
        return protocol.isHttp()
                ? policy(push.topic(), push.subscription()).pauseMillis(push.failures() + 1)
                : OptionalLong.empty();
    }

    @Override
    public OptionalLong processingRetryDelayMillis(Push push) {
        return FunctionRetries.afterError(push);
    }

    @Override
    public boolean awaitsEndpoint(Topic topic, Subscription subscription) {
        return functions.awaitsEndpoint(topic, subscription);
    }

    @Override
    public OptionalInt maxPerSecond(Topic topic, Subscription subscription) {
        return SubscriptionAttributes.of(subscription).protocol().isHttp()
                ? policy(topic, subscription).maxReceivesPerSecond()
                : OptionalInt.empty();
    }

    private DeliveryPolicy policy(Topic topic, Subscription subscription) {
        return policies.get(topic).computeIfAbsent(subscription.id(), _ -> {
            SubscriptionAttributes attributes = SubscriptionAttributes.of(subscription);
            return DeliveryPolicy.ofSubscription(attributes.deliveryPolicy(), attributes.raw())
                    .under(DeliveryPolicy.ofTopic(TopicAttributes.of(topic).deliveryPolicy()));
        });
    }

    /** SNS generates random names, so the queue or the endpoint says more. */
    @Override
    public String label(Subscription subscription) {
        String queue = subscription.endpoint().queue();
        return queue == null
                ? HttpAddress.withoutSecrets(subscription.endpoint().address())
                : queue;
    }

    @Override
    public Optional<Failure> latestFailure(Subscription subscription) {
        return pushLog.latestFailure(subscription);
    }

    @Override
    public void ended(Push push, Push.Outcome outcome, @Nullable String reason) {
        if (outcome == Push.Outcome.FAILED && FunctionDelivery.awaitedEndpoint(push.subscription(), reason)) {
            return; // the attempt has warned, unless the function may lack an endpoint on purpose
        }
        if (outcome == Push.Outcome.DELIVERED) {
            pushLog.succeeded(push);
        } else if (reason != null) {
            pushLog.failed(push, reason);
        }
        if (outcome == Push.Outcome.DROPPED) {
            pushLog.dropped(push, messageId(push));
        }
    }

    private Payload payload(Push push) {
        Publication publication = push.publication();
        if (isConfirmation(push)) {
            return Payload.raw(publication.draft().body(), List.of());
        }
        SubscriptionAttributes attributes = attributes(push);
        return notification(push).payload(attributes.protocol(), attributes.raw());
    }

    private Notification notification(Push push) {
        String base = settings.linkBase(push.publication().draft().origin());
        return notifications.get(
                push.publication().id(), _ -> new Notification(push.topic(), push.publication(), base, signer));
    }

    /** A confirmation is stored as finished JSON, with its {@code Type} and {@code MessageId} as system attributes. */
    private static boolean isConfirmation(Push push) {
        return push.publication().draft().confirmation();
    }

    private static String messageId(Push push) {
        return isConfirmation(push)
                ? Objects.requireNonNull(system(push, "MessageId"))
                : MessageIds.messageId(push.publication().id());
    }

    private static SubscriptionAttributes attributes(Push push) {
        return SubscriptionAttributes.of(push.subscription());
    }

    private static @Nullable String system(Push push, String name) {
        return push.publication().draft().attributes().system().get(name);
    }
}
