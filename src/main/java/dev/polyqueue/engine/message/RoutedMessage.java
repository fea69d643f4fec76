package dev.polyqueue.engine.message;

import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;

/**
 * A message to be stored, with its destination.
 *
 * @param recipients the consumer groups that get it; may be empty
 */
public record RoutedMessage(Queue queue, NewMessage message, List<ConsumerGroup> recipients) {}
