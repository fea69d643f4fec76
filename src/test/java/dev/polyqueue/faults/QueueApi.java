package dev.polyqueue.faults;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The wire format of one queue or consumer group. Each call makes one request: a batch for several messages, else the
 * single action. An {@link IOException} means that its outcome is unknown.
 */
interface QueueApi {

    /**
     * @param number unique in its queue
     * @param messageGroup on FIFO queues, else null
     */
    record Message(String name, long number, @Nullable String messageGroup) {

        String body() {
            return Padding.add(name);
        }
    }

    record Sent(Outcome outcome, @Nullable BigInteger sequenceNumber) {}

    /** @param id tells the copies of a published message apart; may be null for queues that topics do not send to */
    record Received(
            String body,
            String handle,
            int receiveCount,
            @Nullable BigInteger sequenceNumber,
            @Nullable String id) {

        Received(String body, String handle, int receiveCount, @Nullable BigInteger sequenceNumber) {
            this(body, handle, receiveCount, sequenceNumber, null);
        }
    }

    /** @param handle the one to use from now on */
    record Changed(Outcome outcome, String handle) {}

    Queue queue();

    /** The queues in which a message must arrive. */
    default List<Queue> recipients(Message message) {
        return List.of(queue());
    }

    /** Whether one request can send several messages. */
    default boolean sendsBatches() {
        return true;
    }

    /** The visibility timeout that a receive gets if it asks for this one. */
    default Duration timeoutOfReceive(Duration wanted) {
        return wanted;
    }

    /** The shortest timeout that a change of visibility can set. */
    default Duration shortestChange() {
        return Duration.ZERO;
    }

    List<Sent> send(NoRetryHttp http, List<Message> messages) throws IOException;

    List<Received> receive(NoRetryHttp http, int maxMessages, Duration wait, Duration visibilityTimeout)
            throws IOException;

    List<Outcome> delete(NoRetryHttp http, List<String> handles) throws IOException;

    Changed changeVisibility(NoRetryHttp http, String handle, Duration visibilityTimeout) throws IOException;
}
