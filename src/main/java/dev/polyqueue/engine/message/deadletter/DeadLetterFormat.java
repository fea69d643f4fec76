package dev.polyqueue.engine.message.deadletter;

import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.DeadLetterPolicy;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;

/**
 * Converts a message on its way to a dead-letter queue and back. Each provider whose policy
 * {@linkplain DeadLetterPolicy#createsNewMessage creates new messages} needs an implementation. The two queues may be
 * of different kinds, and no message may be refused.
 */
public interface DeadLetterFormat {

    Provider provider();

    NewMessage deadLetter(Message message, Queue source, Queue target);

    NewMessage redriven(Message message, Queue destination);
}
