package dev.polyqueue.api.mns.queue;

import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueKind;
import java.util.Locale;

/** Whether a queue keeps the order of message groups. It is fixed at creation (management contract section 7). */
public enum QueueType {
    NORMAL(QueueKind.STANDARD),
    FIFO(QueueKind.FIFO);

    /** The name of the parameter. */
    public static final String NAME = "QueueType";

    private final QueueKind kind;

    QueueType(QueueKind kind) {
        this.kind = kind;
    }

    public static QueueType of(Queue queue) {
        return queue.isFifo() ? FIFO : NORMAL;
    }

    /** @throws MnsException unless the text is {@code normal} or {@code fifo}, ignoring case */
    public static QueueType parse(String text) {
        for (QueueType type : values()) {
            if (type.text().equalsIgnoreCase(text)) {
                return type;
            }
        }
        throw MnsErrors.invalidArgument("QueueType must be normal or fifo, not " + text);
    }

    /** The type as clients see it. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public QueueKind kind() {
        return kind;
    }
}
