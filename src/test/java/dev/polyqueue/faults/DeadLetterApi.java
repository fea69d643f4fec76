package dev.polyqueue.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * A dead-letter queue together with its source, whose consumers never delete. All messages that are sent to the source
 * must therefore arrive in the dead-letter queue, where the usual rules apply.
 */
record DeadLetterApi(QueueApi source, QueueApi target) implements QueueApi {

    @Override
    public Queue queue() {
        return target.queue();
    }

    @Override
    public Duration timeoutOfReceive(Duration wanted) {
        return target.timeoutOfReceive(wanted);
    }

    @Override
    public Duration shortestChange() {
        return target.shortestChange();
    }

    @Override
    public List<Sent> send(NoRetryHttp http, List<Message> messages) throws IOException {
        return source.send(http, messages);
    }

    /** Receives from the source first, and ignores what it gets there. */
    @Override
    public List<Received> receive(NoRetryHttp http, int maxMessages, Duration wait, Duration visibilityTimeout)
            throws IOException {
        source.receive(http, Consumer.MAX_BATCH, Duration.ZERO, Duration.ZERO);
        return target.receive(http, maxMessages, wait, visibilityTimeout);
    }

    @Override
    public List<Outcome> delete(NoRetryHttp http, List<String> handles) throws IOException {
        return target.delete(http, handles);
    }

    @Override
    public Changed changeVisibility(NoRetryHttp http, String handle, Duration visibilityTimeout) throws IOException {
        return target.changeVisibility(http, handle, visibilityTimeout);
    }
}
