package dev.polyqueue.api.aws.sqs.queue;

import static dev.polyqueue.api.aws.sqs.queue.QueueAttribute.FIFO_QUEUE;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.Leniency;
import dev.polyqueue.api.aws.OwnerResolver;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.api.aws.sqs.SqsSettings;
import dev.polyqueue.api.aws.sqs.UrlStyle;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute.Storage;
import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.testtools.ServerState;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Creates, lists, changes and deletes queues by the rules of SQS: contract sections 2.1 to 2.8 and 3. */
@Service
public class SqsQueueService implements ServerState {

    private static final int MAX_ATTEMPTS = 5;
    private static final String QUEUE_NAME = "QueueName";

    /** @param nextToken null on the last page */
    private record UrlPage(List<String> urls, @Nullable String nextToken) {}

    private final QueueService queues;
    private final MessageService messages;
    private final SqsQueueFinder finder;
    private final SqsAccessControl access;
    private final SqsQueueAutoCreator autoCreator;
    private final Leniency leniency;
    private final UrlStyle urlStyle;
    private final CoolDown afterDeletion;
    private final CoolDown afterPurge;

    SqsQueueService(
            QueueService queues,
            MessageService messages,
            SqsQueueFinder finder,
            SqsAccessControl access,
            SqsQueueAutoCreator autoCreator,
            Leniency leniency,
            ClockRegistry clocks,
            SqsSettings settings) {
        this.queues = queues;
        this.messages = messages;
        this.finder = finder;
        this.access = access;
        this.autoCreator = autoCreator;
        this.leniency = leniency;
        this.urlStyle = settings.urlStyle();
        this.afterDeletion = new CoolDown(settings.strict(), clocks);
        this.afterPurge = new CoolDown(settings.strict(), clocks);
    }

    CreateQueueResult create(CreateQueueRequest request, AwsCaller caller) {
        QueueKey key = keyOf(request, caller.account(), caller.region());
        caller.recordQueue(key);
        access.checkName(caller, key);
        if (!request.tags().isEmpty()) {
            access.checkTagging(caller, key);
        }
        checkAccessToDeadLetterQueue(request.attributes(), key, caller);
        create(key, withoutQueueNameAttribute(request, caller), caller);
        return new CreateQueueResult(url(key, caller));
    }

    /** serverless-offline-sqs 8 sends all CloudFormation properties of a queue as attributes, even its name. */
    private CreateQueueRequest withoutQueueNameAttribute(CreateQueueRequest request, AwsCaller caller) {
        if (!request.attributes().containsKey(QUEUE_NAME)
                || !leniency.tolerates(caller, "CreateQueue includes QueueName in its attributes")) {
            return request;
        }
        Map<String, String> attributes = new LinkedHashMap<>(request.attributes());
        attributes.remove(QUEUE_NAME);
        return new CreateQueueRequest(request.queueName(), attributes, request.tags());
    }

    /**
     * Creates a queue from checked attributes. Like CreateQueue, it succeeds if an equal queue exists, but it checks
     * nobody's rights.
     */
    public void create(QueueDraft draft, Map<QueueAttribute, String> attributes) {
        String redrivePolicy = attributes.getOrDefault(QueueAttribute.REDRIVE_POLICY, "");
        createOrCompare(draft, Map.of(QueueAttribute.REDRIVE_POLICY.wireName(), redrivePolicy), attributes);
    }

    private static QueueKey keyOf(CreateQueueRequest request, String account, String region) {
        return new QueueKey(Provider.AWS, account, region, QueueNames.check(request.queueName(), kindOf(request)));
    }

    private static QueueKind kindOf(CreateQueueRequest request) {
        return "true".equalsIgnoreCase(request.attributes().get(FIFO_QUEUE.wireName()))
                ? QueueKind.FIFO
                : QueueKind.STANDARD;
    }

    /**
     * Checks access to the dead-letter queue. Otherwise a caller could send to any queue by making it the dead-letter
     * queue of its own.
     */
    private void checkAccessToDeadLetterQueue(Map<String, String> attributes, QueueKey source, AwsCaller caller) {
        String policy = attributes.getOrDefault(QueueAttribute.REDRIVE_POLICY.wireName(), "");
        if (!policy.isEmpty() && caller.signer() != null) {
            QueueKey target =
                    source.sibling(RedrivePolicy.parse(policy).target().name());
            access.checkName(caller, target);
            access.checkSend(caller, target);
        }
    }

    /** Creates the queue. Also succeeds if it exists with the request's attributes and tags (contract section 3.2). */
    private void create(QueueKey key, CreateQueueRequest request, AwsCaller caller) {
        QueueKind kind = kindOf(request);
        Map<QueueAttribute, String> wanted = QueueAttributes.check(request.attributes(), kind);
        Tags.check(request.tags(), key.name());
        QueueDefinition definition = withOwner(QueueAttributes.newQueue(kind, wanted, request.tags()), wanted, caller);
        createOrCompare(new QueueDraft(key, kind, definition), request.attributes(), wanted);
    }

    /**
     * Creates the queue or compares it with the existing one. Retries if others create or delete it at the same time.
     */
    private void createOrCompare(QueueDraft draft, Map<String, String> sent, Map<QueueAttribute, String> wanted) {
        // Creating the queue also tells whether it exists. Only a rule that refuses new queues must know that earlier.
        boolean mayBeRefused =
                !sent.getOrDefault(QueueAttribute.REDRIVE_POLICY.wireName(), "").isEmpty()
                        || afterDeletion.isRunning(draft.key());
        if (!mayBeRefused
                && !queues.isCached(draft.key())
                && queues.create(draft).isPresent()) {
            return;
        }
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Optional<Queue> present = queues.find(draft.key());
            if (present.isPresent()) {
                QueueAttributes.differences(wanted, present.get()).findFirst().ifPresent(attribute -> {
                    throw SqsError.QUEUE_EXISTS.exception(attribute.wireName());
                });
                Map<String, String> tags = present.get().definition().tags();
                if (!tags.entrySet().containsAll(draft.definition().tags().entrySet())) {
                    throw SqsError.QUEUE_EXISTS_WITH_OTHER_TAGS.exception();
                }
                return;
            }
            RedrivePolicy.check(sent, draft.key(), draft.kind(), DeadLetterCandidate.in(queues));
            if (afterDeletion.isRunning(draft.key())) {
                throw SqsError.QUEUE_DELETED_RECENTLY.exception();
            }
            if (queues.create(draft).isPresent()) {
                return;
            }
        }
        throw AwsError.SERVICE_UNAVAILABLE.exception();
    }

    GetQueueUrlResult getUrl(GetQueueUrlRequest request, AwsCaller caller) {
        String owner = request.queueOwnerAwsAccountId();
        String account = owner == null || owner.isEmpty() ? caller.account() : owner;
        QueueKey key = new QueueKey(Provider.AWS, account, caller.region(), request.queueName());
        if (!QueueNames.canExist(key)) {
            throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
        }
        Queue queue = queues.find(key).orElseGet(() -> autoCreator.create(key, caller));
        caller.recordQueue(key);
        access.check(caller, queue);
        return new GetQueueUrlResult(url(key, caller));
    }

    private String url(QueueKey key, AwsCaller caller) {
        return url(key, caller.endpoint());
    }

    /** The URL of a queue for clients that reach this server at an endpoint. */
    public String url(QueueKey key, String endpoint) {
        return QueuePath.url(urlStyle, endpoint, key);
    }

    ListQueuesResult list(ListQueuesRequest request, AwsCaller caller) {
        String prefix = Objects.requireNonNullElse(request.queueNamePrefix(), "");
        UrlPage page = page(
                request.maxResults(),
                request.nextToken(),
                prefix,
                caller,
                name -> new QueueKey(Provider.AWS, caller.account(), caller.region(), name),
                (after, limit) -> QueueNames.isVisibleAscii(prefix)
                        ? queues.listNames(
                                new QueueListing(Provider.AWS, caller.account(), caller.region(), prefix, after, limit))
                        : List.of());
        return new ListQueuesResult(page.urls(), page.nextToken());
    }

    ListDeadLetterSourceQueuesResult listDeadLetterSources(
            ListDeadLetterSourceQueuesRequest request, AwsCaller caller) {
        QueueKey key = finder.find(request, caller).key();
        UrlPage page = page(
                request.maxResults(),
                request.nextToken(),
                key.name(),
                caller,
                key::sibling,
                (after, limit) -> queues.listSourceNames(
                        new QueueListing(Provider.AWS, key.account(), key.region(), "", after, limit), key.name()));
        return new ListDeadLetterSourceQueuesResult(page.urls(), page.nextToken());
    }

    /**
     * A page of the queues that the caller may use.
     *
     * @param scope identifies the listing; a token is valid only for the same scope
     * @param keyOf returns the key of a listed name
     * @param list returns at most the given number of names after a name
     */
    private UrlPage page(
            @Nullable Integer maxResults,
            @Nullable String token,
            String scope,
            AwsCaller caller,
            Function<String, QueueKey> keyOf,
            BiFunction<@Nullable String, Integer, List<String>> list) {
        Page page = Page.check(maxResults, token, scope);
        List<String> found = caller.rights().select(page.after(), page.limit() + 1, list, Function.identity());
        List<String> shown = found.stream().limit(page.limit()).toList();
        boolean continues = maxResults != null && found.size() > shown.size();
        String endpoint = caller.endpoint();
        return new UrlPage(
                shown.stream().map(name -> url(keyOf.apply(name), endpoint)).toList(),
                continues ? Page.token(scope, shown.getLast()) : null);
    }

    GetQueueAttributesResult getAttributes(GetQueueAttributesRequest request, AwsCaller caller) {
        Queue queue = finder.find(request, caller);
        return new GetQueueAttributesResult(attributes(queue, QueueAttribute.named(request.attributeNames())));
    }

    /** All attributes of a queue, as GetQueueAttributes returns them. Does not check access. */
    public Map<String, String> allAttributes(Queue queue) {
        return attributes(queue, Set.of(QueueAttribute.values()));
    }

    private Map<String, String> attributes(Queue queue, Set<QueueAttribute> wanted) {
        MessageCounts found = wanted.stream().anyMatch(QueueAttribute::isCounter)
                ? messages.counts(queue, queue.primary())
                : MessageCounts.NONE;
        Map<QueueAttribute, String> values = QueueAttributes.of(queue);
        QueueAttribute.storedIn(Storage.COMPUTED)
                .forEach(attribute -> values.put(attribute, compute(attribute, queue, found)));
        values.keySet().retainAll(wanted);
        Map<String, String> shown = new LinkedHashMap<>();
        values.forEach((attribute, value) -> shown.put(attribute.wireName(), value));
        return shown;
    }

    private static String compute(QueueAttribute attribute, Queue queue, MessageCounts counts) {
        return switch (attribute) {
            case QUEUE_ARN -> QueueArn.of(queue.key()).toString();
            case CREATED_TIMESTAMP -> Long.toString(queue.createdAt() / 1000);
            case LAST_MODIFIED_TIMESTAMP -> Long.toString(queue.modifiedAt() / 1000);
            case APPROXIMATE_NUMBER_OF_MESSAGES -> Long.toString(counts.visible());
            case APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE -> Long.toString(counts.inFlight());
            case APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED -> Long.toString(counts.delayed());
            default -> throw new IllegalStateException("No code computes the attribute " + attribute.wireName());
        };
    }

    void setAttributes(SetQueueAttributesRequest request, AwsCaller caller) {
        Queue queue = finder.find(request, caller);
        checkAccessToDeadLetterQueue(request.attributes(), queue.key(), caller);
        Map<QueueAttribute, String> changes = QueueAttributes.check(request.attributes(), queue.kind());
        RedrivePolicy.check(request.attributes(), queue.key(), queue.kind(), DeadLetterCandidate.in(queues));
        change(
                queue.key(),
                definition -> withOwner(QueueAttributes.changed(queue, definition, changes), changes, caller));
    }

    /** Records who has set the redrive policy, for {@link RedrivePolicyGuard}. */
    private static QueueDefinition withOwner(
            QueueDefinition definition, Map<QueueAttribute, String> changes, AwsCaller caller) {
        return changes.getOrDefault(QueueAttribute.REDRIVE_POLICY, "").isEmpty()
                ? definition
                : definition.withAttributes(OwnerResolver.set(definition.attributes(), caller));
    }

    /**
     * Changes the definition of a queue in one transaction.
     *
     * @throws AwsException if the queue has been deleted
     */
    public void change(QueueKey key, UnaryOperator<QueueDefinition> change) {
        if (queues.change(key, change).isEmpty()) {
            throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
        }
    }

    void purge(PurgeQueueRequest request, AwsCaller caller) {
        QueueKey key = finder.find(request, caller).key();
        if (afterPurge.isRunning(key)) {
            throw SqsError.PURGE_IN_PROGRESS.exception(key.name());
        }
        if (queues.purge(key).isEmpty()) {
            throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
        }
        afterPurge.start(key);
    }

    void delete(DeleteQueueRequest request, AwsCaller caller) {
        QueueKey key = finder.find(request, caller).key();
        if (!queues.delete(key)) {
            throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
        }
        afterDeletion.start(key);
    }

    /** Ends an account's cool-downs, so that it can create and purge its queues at once. */
    public void forget(String account) {
        afterDeletion.forget(account);
        afterPurge.forget(account);
    }

    @Override
    public void clear() {
        afterDeletion.clear();
        afterPurge.clear();
    }
}
