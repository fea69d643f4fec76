package dev.polyqueue.api.aws.sqs.queue;

import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.engine.queue.QueueKey;

/** The rules for the names of queues (contract section 2.1). */
public final class QueueNames {

    /** The suffix that the name of a FIFO queue must have, and the name of a standard queue must not. */
    public static final String FIFO_SUFFIX = ".fifo";

    /** The name of a standard queue. IDs of batch entries and labels of permissions have the same rule. */
    public static final String NAME = "[A-Za-z0-9_-]{1,80}";

    private static final int MAX_CHARS = 80;

    private QueueNames() {}

    /** @throws AwsException if the name is not valid for that kind of queue */
    public static String check(String name, QueueKind kind) {
        if (!isValid(name, kind)) {
            throw (kind == QueueKind.FIFO ? SqsError.FIFO_QUEUE_NAME : SqsError.QUEUE_NAME).exception();
        }
        return name;
    }

    /** Whether a queue of that kind can have the name. */
    public static boolean isValid(String name, QueueKind kind) {
        if (kind == QueueKind.STANDARD) {
            return name.matches(NAME);
        }
        return name.length() <= MAX_CHARS
                && name.endsWith(FIFO_SUFFIX)
                && name.substring(0, name.length() - FIFO_SUFFIX.length()).matches(NAME);
    }

    /** The queue kind that a name's suffix implies. */
    public static QueueKind kindOf(String name) {
        return name.endsWith(FIFO_SUFFIX) ? QueueKind.FIFO : QueueKind.STANDARD;
    }

    /** Adds the suffix to the name of a FIFO queue that lacks it. */
    public static String withSuffixOf(QueueKind kind, String name) {
        return kind == QueueKind.FIFO && !name.endsWith(FIFO_SUFFIX) ? name + FIFO_SUFFIX : name;
    }

    /**
     * Whether a queue with this key can exist. Other keys need no lookup, and the database would reject some of them.
     */
    static boolean canExist(QueueKey key) {
        return isVisibleAscii(key.name()) && isVisibleAscii(key.account()) && isVisibleAscii(key.region());
    }

    /** Whether the text contains only visible ASCII characters; true for an empty text. */
    public static boolean isVisibleAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c <= ' ' || c > '~') {
                return false;
            }
        }
        return true;
    }
}
