package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.TagRules;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import java.util.HashMap;
import java.util.Map;

/** The rules for the tags of queues: contract section 2.20. */
public final class Tags {

    private Tags() {}

    /**
     * Checks the tags of a queue.
     *
     * @param tags all tags that the queue would have
     * @throws AwsException if they are not valid
     */
    public static void check(Map<String, String> tags, String queueName) {
        if (tags.size() > TagRules.MAX_TAGS) {
            throw SqsError.TOO_MANY_TAGS.exception(queueName);
        }
        TagRules.check(tags, violation -> SqsError.INVALID_TAG.exception(violation.message()));
    }

    /**
     * Adds tags to a queue's definition.
     *
     * @throws AwsException if an added tag is invalid, or the queue would have too many
     */
    public static QueueDefinition added(QueueKey key, QueueDefinition definition, Map<String, String> added) {
        Map<String, String> tags = new HashMap<>(definition.tags());
        tags.putAll(added);
        check(tags, key.name());
        return definition.withTags(tags);
    }
}
