package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import dev.polyqueue.api.aws.sqs.protocol.SqsException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds and changes the queues that requests name by URL or by ARN (contract sections 1.8, 2.18). No action gets a queue that its
 * caller may not use.
 */
final class QueueDirectory {

    private final QueueService queues;
    private final QueueCache cache;

    QueueDirectory(QueueService queues, QueueCache cache) {
        this.queues = queues;
        this.cache = cache;
    }

    /** Finds the queue in the parameter {@code QueueUrl} or, without that, in the request's path. */
    Queue find(@Nullable String queueUrl, Call call) {
        QueueKey key = keyOf(queueUrl, call);
        if (!canExist(key)) {
            throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
        }
        call.about().accept(key.name());
        Queue queue = cache.find(key).orElseThrow(() -> SqsError.QUEUE_DOES_NOT_EXIST.exception());
        call.checkAccess(queue);
        return queue;
    }

    /** Whether {@link #find} returns a queue without asking the database, which that queue's forwarding would ask too. */
    boolean isCached(@Nullable String queueUrl, Call call) {
        try {
            return cache.cached(keyOf(queueUrl, call))
                    .filter(queue -> !Forwarding.isSet(queue))
                    .isPresent();
        } catch (SqsException invalid) {
            return false;
        }
    }

    private static QueueKey keyOf(@Nullable String queueUrl, Call call) {
        if (queueUrl == null || queueUrl.isEmpty()) {
            if (call.path() == null) {
                throw SqsError.MISSING_PARAMETER.exception("QueueUrl");
            }
            return call.key(call.path(), "");
        }
        QueuePath path = QueuePath.of(queueUrl);
        if (path == null) {
            throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
        }
        return call.key(path, queueUrl);
    }

    /**
     * Finds a queue by ARN. An ARN of another region or another service matches no queue.
     *
     * @param member the parameter that contains the ARN, for the error message
     */
    Queue findByArn(String text, Member member, Call call) {
        QueueArn arn = QueueArn.parse(text).orElseThrow(() -> SqsError.ARN_FORMAT.exception(member.json()));
        boolean reachable = arn.service().equals("sqs") && arn.region().equals(call.region());
        Queue queue = Optional.of(arn.key())
                .filter(key -> reachable && canExist(key))
                .flatMap(cache::find)
                .orElseThrow(() -> SqsError.RESOURCE_MISSING.exception(member.json()));
        call.checkAccess(queue);
        return queue;
    }

    /** Changes a queue for an action without output. */
    CompletableFuture<Result> change(QueueKey key, UnaryOperator<QueueDefinition> change) {
        if (queues.change(key, change).isEmpty()) {
            throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
        }
        return CompletableFuture.completedFuture(Result.NONE);
    }

    /** Whether a queue with this key can exist. Other keys need no lookup, and the database would reject some of them. */
    static boolean canExist(QueueKey key) {
        return isVisibleAscii(key.name()) && isVisibleAscii(key.account()) && isVisibleAscii(key.region());
    }

    /** Whether the text contains only visible ASCII characters; true for an empty text. */
    static boolean isVisibleAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c <= ' ' || c > '~') {
                return false;
            }
        }
        return true;
    }
}
