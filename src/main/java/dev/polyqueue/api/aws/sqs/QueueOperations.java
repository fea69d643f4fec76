package dev.polyqueue.api.aws.sqs;

import static dev.polyqueue.api.aws.sqs.QueueAttribute.*;

import dev.polyqueue.engine.message.MessageCounts;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.api.aws.sqs.RedrivePolicy.Target;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Parameters;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The actions on queues and their attributes: contract sections 2.1 to 2.8. */
final class QueueOperations {

    private static final int MAX_ATTEMPTS = 5;

    private final QueueService queues;
    private final MessageService messages;
    private final QueueDirectory directory;
    private final CoolDown afterDeletion;
    private final CoolDown afterPurge;

    /** @param strict whether to refuse, for a minute, a second purge and the re-creation of a deleted queue */
    QueueOperations(
            QueueService queues, MessageService messages, QueueDirectory directory, Clocks clocks, boolean strict) {
        this.queues = queues;
        this.messages = messages;
        this.directory = directory;
        this.afterDeletion = new CoolDown(strict, clocks);
        this.afterPurge = new CoolDown(strict, clocks);
    }

    /** CreateQueue: contract sections 2.1, 3.2. */
    CompletableFuture<Result> create(Parameters in, Call call) {
        String name = in.text(Member.QUEUE_NAME);
        Map<String, String> attributes = in.map(Member.ATTRIBUTES);
        Map<String, String> tags = in.map(Member.TAGS_OF_NEW_QUEUE);
        QueueKey key = call.key(QueueNames.check(name, kind(attributes)));
        call.about().accept(key.name());
        call.checkAccess(key);
        checkDeadLetterQueue(attributes, key, call);
        create(key, attributes, tags);
        return url(key, call);
    }

    /** Otherwise a caller whose key is limited to some queues could send to others through the dead-letter queue of its own. */
    private static void checkDeadLetterQueue(Map<String, String> attributes, QueueKey source, Call call) {
        String policy = attributes.getOrDefault(QueueAttribute.REDRIVE_POLICY.wireName(), "");
        if (!policy.isEmpty() && call.rights().restrictsQueues()) {
            call.checkAccess(source.sibling(RedrivePolicy.parse(policy).target().name()));
        }
    }

    static QueueKind kind(Map<String, String> attributes) {
        return "true".equalsIgnoreCase(attributes.get(FIFO_QUEUE.wireName())) ? QueueKind.FIFO : QueueKind.STANDARD;
    }

    /** Creates a queue whose name is valid, or succeeds if it exists with the same attributes. */
    void create(QueueKey key, Map<String, String> attributes, Map<String, String> tags) {
        QueueKind kind = kind(attributes);
        Map<QueueAttribute, String> wanted = QueueAttributes.check(attributes, kind);
        Tags.check(tags, key.name());
        QueueDefinition definition = QueueAttributes.newQueue(kind, wanted, tags);
        createOrCompare(new QueueDraft(key, kind, definition), attributes, wanted);
    }

    /** Creates the queue or compares it with the existing one. Retries if others create or delete it at the same time. */
    private void createOrCompare(QueueDraft draft, Map<String, String> sent, Map<QueueAttribute, String> wanted) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Optional<Queue> present = queues.find(draft.key());
            if (present.isPresent()) {
                QueueAttributes.differences(wanted, present.get()).findFirst().ifPresent(attribute -> {
                    throw SqsError.QUEUE_EXISTS.exception(attribute.wireName());
                });
                return;
            }
            RedrivePolicy.check(sent, draft.key(), draft.kind(), Target.in(queues));
            if (afterDeletion.isRunning(draft.key())) {
                throw SqsError.QUEUE_DELETED_RECENTLY.exception();
            }
            if (queues.create(draft).isPresent()) {
                return;
            }
        }
        throw SqsError.SERVICE_UNAVAILABLE.exception();
    }

    /** GetQueueUrl: contract section 2.2. */
    CompletableFuture<Result> getUrl(Parameters in, Call call) {
        String name = in.text(Member.QUEUE_NAME);
        String owner = in.text(Member.QUEUE_OWNER);
        if (name == null || name.isEmpty()) {
            throw SqsError.MISSING_PARAMETER.exception("QueueName");
        }
        String account = owner == null || owner.isEmpty() ? call.account() : owner;
        QueueKey key = new QueueKey(Dialect.SQS, account, call.region(), name);
        Queue queue = Optional.of(key)
                .filter(QueueDirectory::canExist)
                .flatMap(queues::find)
                .orElseThrow(SqsError.QUEUE_DOES_NOT_EXIST::exception);
        call.about().accept(key.name());
        call.checkAccess(queue);
        return url(key, call);
    }

    private static CompletableFuture<Result> url(QueueKey key, Call call) {
        String url = call.queueUrl(key);
        return CompletableFuture.completedFuture(out -> out.text(Member.QUEUE_URL, url));
    }

    /** ListQueues: contract section 2.3. */
    CompletableFuture<Result> list(Parameters in, Call call) {
        String prefix = Objects.requireNonNullElse(in.text(Member.QUEUE_NAME_PREFIX), "");
        Integer maxResults = in.integer(Member.MAX_RESULTS);
        call.checkAccess();
        Page page = Page.check(maxResults, in.text(Member.NEXT_TOKEN), prefix);
        List<Queue> found = !QueueDirectory.isVisibleAscii(prefix)
                ? List.of()
                : shown(
                        page,
                        call,
                        (after, limit) -> queues.list(
                                new QueueListing(Dialect.SQS, call.account(), call.region(), prefix, after, limit)));
        return urls(Member.QUEUE_URLS, found, page, maxResults == null ? null : prefix, call);
    }

    /** ListDeadLetterSourceQueues: contract section 2.8. */
    CompletableFuture<Result> listDeadLetterSources(Parameters in, Call call) {
        String queueUrl = in.text(Member.QUEUE_URL);
        Integer maxResults = in.integer(Member.MAX_RESULTS);
        String nextToken = in.text(Member.NEXT_TOKEN);
        QueueKey key = directory.find(queueUrl, call).key();
        Page page = Page.check(maxResults, nextToken, key.name());
        List<Queue> found = shown(
                page,
                call,
                (after, limit) -> queues.listSources(
                        new QueueListing(Dialect.SQS, key.account(), key.region(), "", after, limit), key.name()));
        return urls(Member.SOURCE_QUEUE_URLS, found, page, maxResults == null ? null : key.name(), call);
    }

    /**
     * The queues of a page that the caller may use, and one more if there are more.
     *
     * @param list returns up to a number of queues that follow a name
     */
    private static List<Queue> shown(Page page, Call call, BiFunction<@Nullable String, Integer, List<Queue>> list) {
        return call.rights()
                .select(
                        page.after(),
                        page.limit() + 1,
                        list,
                        queue -> queue.key().name());
    }

    /**
     * The URLs of a page of queues.
     *
     * @param found the queues, one more than fits on the page if there are more
     * @param scope the scope of the next page's token, or null to return none
     */
    private static CompletableFuture<Result> urls(
            Member member, List<Queue> found, Page page, @Nullable String scope, Call call) {
        List<Queue> shown = found.subList(0, Math.min(found.size(), page.limit()));
        List<String> urls =
                shown.stream().map(queue -> call.queueUrl(queue.key())).toList();
        String nextToken = scope == null || found.size() == shown.size()
                ? null
                : Page.token(scope, shown.get(shown.size() - 1).key().name());
        return CompletableFuture.completedFuture(out -> {
            out.texts(member, urls);
            if (nextToken != null) {
                out.text(Member.NEXT_TOKEN, nextToken);
            }
        });
    }

    /** GetQueueAttributes: contract sections 2.6, 3.1. */
    CompletableFuture<Result> getAttributes(Parameters in, Call call) {
        String queueUrl = in.text(Member.QUEUE_URL);
        List<String> names = in.texts(Member.ATTRIBUTE_NAMES);
        Queue queue = directory.find(queueUrl, call);
        Set<QueueAttribute> wanted = QueueAttribute.named(names);
        CompletableFuture<MessageCounts> counts = wanted.stream().anyMatch(QueueAttribute::isCounter)
                ? messages.counts(queue, queue.primary())
                : CompletableFuture.completedFuture(MessageCounts.NONE);
        return counts.thenApply(found -> {
            Map<QueueAttribute, String> values = QueueAttributes.of(queue);
            values.put(QUEUE_ARN, QueueArn.of(queue.key()).toString());
            values.put(CREATED_TIMESTAMP, Long.toString(queue.createdAt() / 1000));
            values.put(LAST_MODIFIED_TIMESTAMP, Long.toString(queue.modifiedAt() / 1000));
            values.put(APPROXIMATE_NUMBER_OF_MESSAGES, Long.toString(found.visible()));
            values.put(APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE, Long.toString(found.inFlight()));
            values.put(APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED, Long.toString(found.delayed()));
            values.keySet().retainAll(wanted);
            Map<String, String> shown = new LinkedHashMap<>();
            values.forEach((attribute, value) -> shown.put(attribute.wireName(), value));
            return out -> out.map(Member.ATTRIBUTES, shown);
        });
    }

    /** SetQueueAttributes: contract sections 2.7, 3. */
    CompletableFuture<Result> setAttributes(Parameters in, Call call) {
        String queueUrl = in.text(Member.QUEUE_URL);
        Map<String, String> attributes = in.map(Member.ATTRIBUTES);
        Queue queue = directory.find(queueUrl, call);
        if (attributes.isEmpty()) {
            throw SqsError.MISSING_PARAMETER.exception("Attributes");
        }
        checkDeadLetterQueue(attributes, queue.key(), call);
        return change(queue, attributes, null);
    }

    /** @param tags replace all that there are; null to keep them */
    CompletableFuture<Result> change(Queue queue, Map<String, String> attributes, @Nullable Map<String, String> tags) {
        Map<QueueAttribute, String> changes = QueueAttributes.check(attributes, queue.kind());
        RedrivePolicy.check(attributes, queue.key(), queue.kind(), Target.in(queues));
        if (tags != null) {
            Tags.check(tags, queue.key().name());
        }
        return directory.change(queue.key(), definition -> {
            QueueDefinition changed = QueueAttributes.changed(queue, definition, changes);
            return tags == null ? changed : changed.withTags(tags);
        });
    }

    /** PurgeQueue: contract sections 2.5, 5.6. */
    CompletableFuture<Result> purge(Parameters in, Call call) {
        QueueKey key = directory.find(in.text(Member.QUEUE_URL), call).key();
        if (afterPurge.isRunning(key)) {
            throw SqsError.PURGE_IN_PROGRESS.exception(key.name());
        }
        if (queues.purge(key).isEmpty()) {
            throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
        }
        afterPurge.start(key);
        return CompletableFuture.completedFuture(Result.NONE);
    }

    /** DeleteQueue: contract section 2.4. */
    CompletableFuture<Result> delete(Parameters in, Call call) {
        QueueKey key = directory.find(in.text(Member.QUEUE_URL), call).key();
        if (!queues.delete(key)) {
            throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
        }
        afterDeletion.start(key);
        return CompletableFuture.completedFuture(Result.NONE);
    }

    /** Lets an account create and purge its queues at once. */
    void forget(String account) {
        afterDeletion.forget(account);
        afterPurge.forget(account);
    }

    /**
     * The minute after a deletion or a purge in which the service refuses to create or purge the queue again (contract
     * sections 2.1, 2.5). It can be disabled, because it gets in the way of tests. Each node knows only its own deletions
     * and purges.
     */
    private static final class CoolDown {

        private static final long MILLIS = 60_000;

        private final boolean enabled;
        private final Clocks clocks;
        private final Map<QueueKey, Long> ends = new ConcurrentHashMap<>();

        CoolDown(boolean enabled, Clocks clocks) {
            this.enabled = enabled;
            this.clocks = clocks;
        }

        boolean isRunning(QueueKey key) {
            Long end = ends.get(key);
            return end != null && clocks.now(key.account()) < end;
        }

        void start(QueueKey key) {
            if (enabled) {
                ends.keySet().removeIf(other -> !isRunning(other));
                ends.put(key, clocks.now(key.account()) + MILLIS);
            }
        }

        void forget(String account) {
            ends.keySet().removeIf(key -> key.account().equals(account));
        }
    }
}
