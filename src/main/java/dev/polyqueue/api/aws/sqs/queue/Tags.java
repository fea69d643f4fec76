package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The rules for the tags of queues: contract section 2.20. */
public final class Tags {

    private static final String RESERVED = "aws:";

    /** The allowed characters. Combining marks are included, because many scripts need them in their letters. */
    private static final Pattern CHARACTERS = Pattern.compile("[\\p{L}\\p{M}\\p{N}\\p{Z}\\s_.:/=+@-]*");

    private Tags() {}

    /**
     * Checks the tags of a queue.
     *
     * @param tags all tags that the queue would have
     * @throws AwsException if they are not valid
     */
    public static void check(Map<String, String> tags, String queueName) {
        if (tags.size() > Limits.MAX_TAGS) {
            throw SqsError.TOO_MANY_TAGS.exception(queueName);
        }
        tags.forEach((key, value) -> {
            if (key.isEmpty() || key.codePointCount(0, key.length()) > Limits.MAX_TAG_KEY_CHARS) {
                throw SqsError.TAG_KEY_LENGTH.exception();
            }
            if (value.codePointCount(0, value.length()) > Limits.MAX_TAG_VALUE_CHARS) {
                throw SqsError.TAG_VALUE_LENGTH.exception();
            }
            checkText(key, "keys");
            checkText(value, "values");
        });
    }

    private static void checkText(String text, String part) {
        if (text.startsWith(RESERVED)) {
            throw SqsError.TAG_RESERVED.exception(part);
        }
        if (!CHARACTERS.matcher(text).matches()) {
            throw SqsError.TAG_CHARACTERS.exception(part);
        }
    }

    /**
     * Adds tags to a queue's definition and checks all resulting tags.
     *
     * @throws AwsException if they are not valid
     */
    public static QueueDefinition added(QueueKey key, QueueDefinition definition, Map<String, String> added) {
        Map<String, String> tags = new HashMap<>(definition.tags());
        tags.putAll(added);
        check(tags, key.name());
        return definition.withTags(tags);
    }
}
