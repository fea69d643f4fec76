package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Parameters;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The tags of queues, and the actions on them: contract section 2.20. */
public final class Tags {

    private static final int MAX_TAGS = 50;
    private static final int MAX_KEY_CHARS = 128;
    private static final int MAX_VALUE_CHARS = 256;

    private static final String RESERVED = "aws:";

    private final QueueDirectory directory;

    Tags(QueueDirectory directory) {
        this.directory = directory;
    }

    /** TagQueue. */
    CompletableFuture<Result> tag(Parameters in, Call call) {
        String queueUrl = in.text(Member.QUEUE_URL);
        Map<String, String> tags = in.map(Member.TAGS);
        QueueKey key = directory.find(queueUrl, call).key();
        if (tags.isEmpty()) {
            throw SqsError.MISSING_PARAMETER.exception("Tags");
        }
        return directory.change(key, definition -> added(key, definition, tags));
    }

    /** UntagQueue. */
    CompletableFuture<Result> untag(Parameters in, Call call) {
        String queueUrl = in.text(Member.QUEUE_URL);
        List<String> keys = in.texts(Member.TAG_KEYS);
        QueueKey key = directory.find(queueUrl, call).key();
        if (keys.isEmpty()) {
            throw SqsError.TAG_KEY_LENGTH.exception();
        }
        return directory.change(key, definition -> {
            Map<String, String> tags = new HashMap<>(definition.tags());
            keys.forEach(tags::remove);
            return definition.withTags(tags);
        });
    }

    /** ListQueueTags. */
    CompletableFuture<Result> list(Parameters in, Call call) {
        Queue queue = directory.find(in.text(Member.QUEUE_URL), call);
        Map<String, String> sorted = new TreeMap<>(queue.definition().tags());
        return CompletableFuture.completedFuture(out -> out.map(Member.TAGS, sorted));
    }

    /**
     * Checks the tags of a queue.
     *
     * @param tags all tags that the queue would have
     * @throws dev.polyqueue.api.aws.sqs.protocol.SqsException if they are not valid
     */
    public static void check(Map<String, String> tags, String queueName) {
        if (tags.size() > MAX_TAGS) {
            throw SqsError.TOO_MANY_TAGS.exception(queueName);
        }
        tags.forEach((key, value) -> {
            if (key.isEmpty() || key.length() > MAX_KEY_CHARS) {
                throw SqsError.TAG_KEY_LENGTH.exception();
            }
            if (key.startsWith(RESERVED)) {
                throw SqsError.TAG_KEY_RESERVED.exception();
            }
            if (value.length() > MAX_VALUE_CHARS) {
                throw SqsError.TAG_VALUE_LENGTH.exception();
            }
        });
    }

    /**
     * Adds tags to a queue's definition and checks all resulting tags.
     *
     * @throws dev.polyqueue.api.aws.sqs.protocol.SqsException if they are not valid
     */
    public static QueueDefinition added(QueueKey key, QueueDefinition definition, Map<String, String> added) {
        Map<String, String> tags = new HashMap<>(definition.tags());
        tags.putAll(added);
        check(tags, key.name());
        return definition.withTags(tags);
    }
}
