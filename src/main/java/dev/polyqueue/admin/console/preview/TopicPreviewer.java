package dev.polyqueue.admin.console.preview;

import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.engine.topic.WaitingPushes;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.List;
import org.springframework.stereotype.Component;

/** Describes what deleting a topic or a subscription does to the messages that wait for delivery. */
@Component
@ConditionalOnConsole
public final class TopicPreviewer {

    private final TopicService topics;

    TopicPreviewer(TopicService topics) {
        this.topics = topics;
    }

    public Preview deletion(Topic topic) {
        return describe(
                "Delete " + topic.key().name() + "?",
                "This deletes the topic and its subscriptions. Queues keep the messages that they have received.",
                "It also deletes # that {has|have} not been delivered yet.",
                topics.waiting(topic));
    }

    /** @param label the subscription's name on the screens */
    public Preview unsubscription(Topic topic, Subscription subscription, String label) {
        return describe(
                "Remove subscription " + label + "?",
                "It will stop receiving messages.",
                "This also deletes # that it has not received yet.",
                topics.waiting(topic).stream()
                        .filter(each -> each.subscriptionId() == subscription.id())
                        .toList());
    }

    private static Preview describe(String question, String meaning, String loss, List<WaitingPushes> waiting) {
        Preview.Builder preview = new Preview.Builder();
        preview.notes.add(Effect.note("meaning", meaning));
        long messages = waiting.stream().mapToLong(WaitingPushes::messages).sum();
        if (messages > 0) {
            boolean isComplete = waiting.stream().allMatch(each -> each.messages() < WaitingPushes.MAX_COUNTED);
            preview.warnings.add(Effect.of("undelivered", messages, isComplete, loss));
        }
        return preview.build(question, messages);
    }
}
