package dev.polyqueue.api.mns.message;

import dev.polyqueue.api.mns.Ids;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.deadletter.DeadLetterFormat;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import java.util.HashMap;
import java.util.Map;
import org.springframework.stereotype.Component;

/**
 * The MNS dead-letter format: a message keeps its body, properties, priority and group, and gets properties that name
 * its origin (management contract section 6).
 */
@Component
class MnsDeadLetterFormat implements DeadLetterFormat {

    private static final String SOURCE_ARN = "DLQSourceArn";
    private static final String ORIGIN_MESSAGE_ID = "DLQOriginMessageId";

    @Override
    public Provider provider() {
        return Provider.ALIBABA;
    }

    @Override
    public NewMessage deadLetter(Message message, Queue source, Queue target) {
        QueueKey key = source.key();
        Map<String, String> system = new HashMap<>(message.attributes().system());
        system.put(SOURCE_ARN, "acs:mns:" + key.region() + ":" + key.account() + ":queues/" + key.name());
        system.put(ORIGIN_MESSAGE_ID, Ids.ofMessage(message.id()));
        return moved(message, system, target);
    }

    @Override
    public NewMessage redriven(Message message, Queue destination) {
        Map<String, String> system = new HashMap<>(message.attributes().system());
        system.remove(SOURCE_ARN);
        system.remove(ORIGIN_MESSAGE_ID);
        return moved(message, system, destination);
    }

    private static NewMessage moved(Message message, Map<String, String> system, Queue queue) {
        MessageContent content =
                new MessageContent(message.body(), message.attributes().withSystem(system));
        return content.toForwardedMessage(queue, 0, MessageContent.priority(message), message.id());
    }
}
