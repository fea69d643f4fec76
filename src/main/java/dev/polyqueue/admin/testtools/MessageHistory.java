package dev.polyqueue.admin.testtools;

import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.queue.Queue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

/** What happened to single messages, as far as this node knows. */
@Component
@ConditionalOnTestTools
public final class MessageHistory {

    private final History history;
    private final ApiNames apis;

    MessageHistory(History history, ApiNames apis) {
        this.history = history;
        this.apis = apis;
    }

    /**
     * The events of a message in their order, including those in the queues that it was dead-lettered from.
     *
     * @param queue the queue that it is or was in
     */
    public List<EventView> of(Queue queue, long messageId) {
        return history.of(queue.account(), messageId).stream()
                .map(event -> EventView.of(event, apis))
                .toList();
    }

    /** The addresses of the clients that were the last to receive messages of a queue, by the id of the message, as far as known. */
    public Map<Long, String> lastClients(Queue queue, Set<Long> messageIds) {
        return history.lastClients(queue.account(), messageIds);
    }
}
