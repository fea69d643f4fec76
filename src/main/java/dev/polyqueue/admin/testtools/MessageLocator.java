package dev.polyqueue.admin.testtools;

import dev.polyqueue.admin.testtools.MessageEvent.TracedMessage;
import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.time.Clocks;
import java.time.Instant;
import org.springframework.stereotype.Component;

/** Says in words where a message is now, for explanations of what a test has waited for in vain. */
@Component
@ConditionalOnTestTools
final class MessageLocator {

    private final ApiNames apis;
    private final Clocks clocks;

    MessageLocator(ApiNames apis, Clocks clocks) {
        this.apis = apis;
        this.clocks = clocks;
    }

    /** Such as "Message 42 is hidden until 12:00:30 from all but 10.0.0.7:4711, which has received it". */
    String describe(TracedMessage message) {
        MessageEvent last = message.last();
        if (last == null) {
            return "";
        }
        String queue = apis.queueName(last.queue());
        String id = message.id() == 0 ? "The message" : "Message " + apis.messageId(last.queue(), message.id());
        String time = " at " + Instant.ofEpochMilli(last.time());
        boolean hidden = last.visibleAt() > clocks.now(last.queue().account());
        String until = " until " + Instant.ofEpochMilli(last.visibleAt());
        return id
                + switch (last.type()) {
                    case SENT, DEDUPLICATED ->
                        hidden ? " is delayed in " + queue + until : " waits in " + queue + " and was not received yet";
                    case RECEIVED, EXTENDED ->
                        hidden
                                ? " is in flight in " + queue + until
                                        + (last.client() == null ? "" : ", received by " + last.client())
                                : " is visible again in " + queue + " after " + last.receiveCount() + " receives";
                    case RELEASED -> " was released" + time + " and is visible again in " + queue;
                    case DROPPED -> " went to no consumer group of " + queue + ", because no filter selected it";
                    case DEAD_LETTERED -> " was moved from " + queue + " to its dead-letter queue" + time;
                    case REDRIVEN -> " was moved out of " + queue + " by a redrive" + time;
                    case DELETED -> " was deleted from " + queue + time;
                    case EXPIRED -> " has expired in " + queue + time;
                    case PURGED -> " was purged from " + queue + time;
                };
    }
}
