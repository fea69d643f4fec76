package dev.polyqueue.admin.console.preview;

import dev.polyqueue.admin.console.message.SearchScope;
import dev.polyqueue.admin.console.message.SearchScope.Target;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The messages that an erasure has found, by place. */
public final class ErasureCounts {

    record InQueue(Target target, long messages) {}

    final Map<SearchScope.Place, InQueue> inQueues = new LinkedHashMap<>();
    final Map<TopicKey, Long> inTopics = new LinkedHashMap<>();
    long inFlight;
    long replays;

    /** @param now the time on the account's clock */
    public void add(Target target, List<FoundMessage> messages, long now) {
        for (FoundMessage found : messages) {
            inFlight += found.state(now) == MessageState.IN_FLIGHT ? 1 : 0;
            replays += found.message().attributes().replayOf() == null ? 0 : 1;
        }
        if (!messages.isEmpty()) {
            inQueues.merge(
                    target.place(),
                    new InQueue(target, messages.size()),
                    (before, more) -> new InQueue(target, before.messages + more.messages));
        }
    }

    public void add(Topic topic, long messages) {
        if (messages > 0) {
            inTopics.merge(topic.key(), messages, Long::sum);
        }
    }

    public long total() {
        return inQueues.values().stream().mapToLong(InQueue::messages).sum()
                + inTopics.values().stream().mapToLong(Long::longValue).sum();
    }
}
