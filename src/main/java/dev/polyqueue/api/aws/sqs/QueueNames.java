package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.queue.Queue.QueueKind;
import dev.polyqueue.api.aws.sqs.protocol.SqsError;
import org.jspecify.annotations.Nullable;

/** The rules for names of new queues (contract section 2.1). */
public final class QueueNames {

    /** The suffix that the name of a FIFO queue must have, and the name of a standard queue must not. */
    public static final String FIFO_SUFFIX = ".fifo";

    private static final int MAX_CHARS = 80;

    private QueueNames() {}

    /** @throws dev.polyqueue.api.aws.sqs.protocol.SqsException if the name is not valid for that kind of queue */
    public static String check(@Nullable String name, QueueKind kind) {
        if (name == null) {
            throw SqsError.QUEUE_NAME_MISSING.exception();
        }
        if (name.isEmpty()) {
            throw SqsError.QUEUE_NAME_EMPTY.exception();
        }
        if (kind == QueueKind.STANDARD && !isName(name)) {
            throw SqsError.QUEUE_NAME.exception();
        }
        if (kind == QueueKind.FIFO
                && (name.length() > MAX_CHARS
                        || !name.endsWith(FIFO_SUFFIX)
                        || !isName(name.substring(0, name.length() - FIFO_SUFFIX.length())))) {
            throw SqsError.FIFO_QUEUE_NAME.exception();
        }
        return name;
    }

    /**
     * Whether the text is 1 to 80 ASCII letters, digits, hyphens and underscores. Ids of batch entries and labels of
     * permissions have the same rule.
     */
    static boolean isName(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < 'a' || c > 'z') && (c < 'A' || c > 'Z') && (c < '0' || c > '9') && c != '-' && c != '_') {
                return false;
            }
        }
        return !text.isEmpty() && text.length() <= MAX_CHARS;
    }
}
