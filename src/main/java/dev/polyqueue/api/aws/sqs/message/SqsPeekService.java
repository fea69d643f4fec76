package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueFinder;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.search.Browse;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessageQueryService;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Service;

/** Reads messages without receiving them. If there are too many or they are too large, the last ones are left out. */
@Service
class SqsPeekService {

    private static final int MAX_MESSAGES = 10_000;
    private static final long MAX_BYTES = 16L * 1024 * 1024;

    /** Stands in for a receipt handle; no action accepts it. */
    private static final String NO_HANDLE = "SQS/BACKDOOR/ACCESS";

    private static final Set<SystemAttribute> ALL = EnumSet.allOf(SystemAttribute.class);

    private static final List<MessageState> STATE_ORDER =
            List.of(MessageState.VISIBLE, MessageState.IN_FLIGHT, MessageState.DELAYED);

    private final MessageQueryService queries;
    private final SqsQueueFinder finder;
    private final ClockRegistry clocks;

    SqsPeekService(MessageQueryService queries, SqsQueueFinder finder, ClockRegistry clocks) {
        this.queries = queries;
        this.finder = finder;
        this.clocks = clocks;
    }

    ReceiveMessageResult peek(
            PeekMessagesRequest request, boolean showInvisible, boolean showDelayed, AwsCaller caller) {
        Queue queue = finder.findExisting(request, caller);
        Browse browse = new Browse(showInvisible, showDelayed, MAX_MESSAGES, MAX_BYTES);
        List<FoundMessage> found = queries.browse(queue, queue.primary(), browse);
        long now = clocks.now(queue.account());
        long bytes = found.stream()
                .mapToLong(each -> ReceivedMessage.renderedBytes(each.message()))
                .sum();
        // Nothing is claimed, but the result counts against the memory budget.
        caller.ifUndelivered(bytes, _ -> {});
        return ReceiveMessageResult.of(
                queue.isFifo() ? found : visibleFirst(found, now), browsed -> shown(queue, browsed, now));
    }

    /** LocalStack's order of a standard queue: visible messages, then those in flight, then delayed ones. */
    private static List<FoundMessage> visibleFirst(List<FoundMessage> found, long now) {
        return found.stream()
                .sorted(Comparator.comparingInt(each -> STATE_ORDER.indexOf(each.state(now))))
                .toList();
    }

    /** The message with all attributes, and also {@code IsVisible} and {@code IsDelayed}. */
    private static ReceivedMessage shown(Queue queue, FoundMessage browsed, long now) {
        Message message = browsed.message();
        Map<String, String> attributes =
                SystemAttribute.values(ALL, queue, message, browsed.receiveCount(), browsed.firstReceivedAt());
        attributes.put("IsVisible", Boolean.toString(browsed.state(now) == MessageState.VISIBLE));
        attributes.put("IsDelayed", Boolean.toString(browsed.state(now) == MessageState.DELAYED));
        return ReceivedMessage.of(
                message, NO_HANDLE, attributes, message.attributes().user());
    }
}
