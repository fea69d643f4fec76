package dev.polyqueue.api;

import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.time.Duration;
import java.util.Map;

/**
 * Creates, changes and deletes the queues of one API for the console. Each API registers one as a bean, next to its
 * reader of queue files.
 *
 * <p>A body has the format of a queue in a queue file. An invalid one causes an {@link InvalidRequestException} or the
 * API's own exception, and changes nothing.
 */
public interface QueueEditor {

    Provider provider();

    /** Creates a queue. Fails if it already exists, even where the API's create action would succeed. */
    QueueKey create(Account owner, Map<String, ?> body);

    /** Changes the attributes that the body has. Its tags, if any, replace all existing tags. */
    void change(Queue queue, Map<String, ?> body);

    /** The retention period that {@link #change} would leave the queue with. */
    Duration retentionAfter(Queue queue, Map<String, ?> body);

    /** Deletes a queue at once, with all its messages. */
    void delete(Queue queue);
}
