package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueCache;
import dev.polyqueue.engine.queue.QueueKey;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/**
 * Finds the queues that requests name by URL or by ARN (contract sections 1.8, 2.18), and checks that the caller may
 * use them.
 */
@Component
public class SqsQueueFinder {

    private final QueueCache cache;
    private final SqsAccessControl access;
    private final SqsQueueAutoCreator autoCreator;
    private final WrongRegionLog wrongRegions;
    private final AwsSettings settings;

    SqsQueueFinder(
            QueueCache cache,
            SqsAccessControl access,
            SqsQueueAutoCreator autoCreator,
            WrongRegionLog wrongRegions,
            AwsSettings settings) {
        this.cache = cache;
        this.access = access;
        this.autoCreator = autoCreator;
        this.wrongRegions = wrongRegions;
        this.settings = settings;
    }

    /**
     * Finds the queue in the parameter {@code QueueUrl} or, without that, in the request's path. Creates it if it is
     * missing and {@code polyqueue.sqs.auto-create-queues} is set.
     *
     * @throws AwsException if the request names no queue, the queue does not exist, or the caller may not use it
     */
    public Queue find(QueueRequest request, AwsCaller caller) {
        return find(request, caller, key -> autoCreator.create(key, caller));
    }

    /** Like {@link #find}, but never creates the queue. */
    public Queue findExisting(QueueRequest request, AwsCaller caller) {
        return find(request, caller, key -> {
            wrongRegions.recordMissing(key, caller);
            throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
        });
    }

    private Queue find(QueueRequest request, AwsCaller caller, Function<QueueKey, Queue> ifMissing) {
        QueueKey key = keyOf(request, caller);
        if (!QueueNames.canExist(key)) {
            throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
        }
        caller.recordQueue(key);
        Queue queue = cache.find(key).orElseGet(() -> ifMissing.apply(key));
        access.check(caller, queue);
        return queue;
    }

    /**
     * The key of the queue that {@link #find} looks up. Both the path and the host of a URL can name a region.
     *
     * @throws AwsException if the request names no queue
     */
    public QueueKey keyOf(QueueRequest request, AwsCaller caller) {
        String given = request.queueUrl();
        String url = given == null || given.isEmpty() ? caller.resourcePath() : given;
        if (url == null) {
            throw SqsError.MISSING_PARAMETER.exception("QueueUrl");
        }
        QueuePath path = QueuePath.of(url);
        if (path == null) {
            throw SqsError.QUEUE_DOES_NOT_EXIST.exception();
        }
        String region = caller.signedForRegion() || path.region() != null ? path.region() : QueuePath.regionOfUrl(url);
        return new QueueKey(
                Provider.AWS,
                path.account() == null ? caller.account() : path.account(),
                region == null || settings.oneRegion() ? caller.region() : region,
                path.name());
    }

    /**
     * Finds a queue by ARN. An ARN of another region or another service matches no queue.
     *
     * @param parameter the name of the parameter with the ARN, for the error message
     * @throws AwsException if the ARN is malformed, the queue does not exist, or the caller may not use it
     */
    public Queue findByArn(String text, String parameter, AwsCaller caller) {
        QueueArn arn = QueueArn.parse(text).orElseThrow(() -> SqsError.ARN_FORMAT.exception(parameter));
        QueueKey key = arn.key();
        if (!arn.service().equals("sqs") || !QueueNames.canExist(key)) {
            throw SqsError.RESOURCE_MISSING.exception(parameter);
        }
        Optional<Queue> found = key.region().equals(caller.region()) ? cache.find(key) : Optional.empty();
        Queue queue = found.orElseThrow(() -> {
            wrongRegions.recordMissing(key, caller); // either the ARN or the client may have the wrong region
            wrongRegions.recordMissing(new QueueKey(Provider.AWS, key.account(), caller.region(), key.name()), caller);
            return SqsError.RESOURCE_MISSING.exception(parameter);
        });
        access.check(caller, queue);
        return queue;
    }
}
