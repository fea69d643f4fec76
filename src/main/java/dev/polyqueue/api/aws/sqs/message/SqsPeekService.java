package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueFinder;
import dev.polyqueue.engine.message.Browse;
import dev.polyqueue.engine.message.Browse.Browsed;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.springframework.stereotype.Service;

/** Reads messages without receiving them. If there are too many or they are too large, the last ones are left out. */
@Service
class SqsPeekService {

    private static final int MAX_MESSAGES = 10_000;
    private static final long MAX_BYTES = 16L * 1024 * 1024;

    /** Stands in for a receipt handle; no action accepts it. */
    private static final String NO_HANDLE = "SQS/BACKDOOR/ACCESS";

    private static final Set<SystemAttribute> ALL = EnumSet.allOf(SystemAttribute.class);

    private final MessageService messages;
    private final SqsQueueFinder finder;
    private final Clocks clocks;

    SqsPeekService(MessageService messages, SqsQueueFinder finder, Clocks clocks) {
        this.messages = messages;
        this.finder = finder;
        this.clocks = clocks;
    }

    CompletableFuture<ReceiveMessageResult> peek(
            PeekMessagesRequest request, boolean showInvisible, boolean showDelayed, AwsCaller caller) {
        Queue queue = finder.findExisting(request, caller);
        Browse browse = new Browse(showInvisible, showDelayed, MAX_MESSAGES, MAX_BYTES);
        return messages.browse(queue, queue.primary(), browse).thenApply(found -> {
            long now = clocks.now(queue.account());
            long bytes = found.stream()
                    .mapToLong(each -> ReceivedMessage.renderedBytes(each.seen().message()))
                    .sum();
            caller.ifUndelivered(
                    bytes, () -> {}); // nothing is claimed, but the result counts against the memory budget
            return ReceiveMessageResult.of(
                    queue.isFifo() ? found : visibleFirst(found, now), browsed -> shown(queue, browsed, now));
        });
    }

    /** LocalStack's order of a standard queue: visible messages, then those in flight, then delayed ones. */
    private static List<Browsed> visibleFirst(List<Browsed> found, long now) {
        return found.stream()
                .sorted(Comparator.comparing((Browsed browsed) -> !browsed.isVisible(now))
                        .thenComparing(browsed -> browsed.isDelayed(now)))
                .toList();
    }

    /** The message with all attributes, and also {@code IsVisible} and {@code IsDelayed}. */
    private static ReceivedMessage shown(Queue queue, Browsed browsed, long now) {
        Message message = browsed.seen().message();
        Map<String, String> attributes = SystemAttribute.values(ALL, queue, browsed.seen());
        attributes.put("IsVisible", Boolean.toString(browsed.isVisible(now)));
        attributes.put("IsDelayed", Boolean.toString(browsed.isDelayed(now)));
        return ReceivedMessage.of(
                message, NO_HANDLE, attributes, message.attributes().user());
    }
}
