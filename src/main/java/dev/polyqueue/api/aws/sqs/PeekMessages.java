package dev.polyqueue.api.aws.sqs;

import dev.polyqueue.engine.message.Browse;
import dev.polyqueue.engine.message.Browse.Browsed;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.api.aws.sqs.protocol.Member;
import dev.polyqueue.api.aws.sqs.protocol.Protocol.Result;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Shows all messages of a queue without receiving them. This is not an action of SQS but LocalStack's developer endpoint;
 * the answer has the form of ReceiveMessage. If there are too many messages or they are too large, the last ones are left
 * out.
 */
final class PeekMessages {

    /**
     * @param queueUrl null for the queue in the path
     * @param showInvisible whether to include messages in flight
     * @param showDelayed whether to include delayed messages
     */
    record Request(@Nullable String queueUrl, boolean showInvisible, boolean showDelayed) {}

    private static final int MAX_MESSAGES = 10_000;
    private static final long MAX_BYTES = 16L * 1024 * 1024;

    private final MessageService messages;
    private final QueueDirectory directory;
    private final Clocks clocks;

    PeekMessages(MessageService messages, QueueDirectory directory, Clocks clocks) {
        this.messages = messages;
        this.directory = directory;
        this.clocks = clocks;
    }

    CompletableFuture<Result> run(Request request, Call call) {
        Queue queue = directory.find(request.queueUrl(), call);
        Browse browse = new Browse(request.showInvisible(), request.showDelayed(), MAX_MESSAGES, MAX_BYTES);
        return messages.browse(queue, queue.primary(), browse).thenApply(found -> {
            long now = clocks.now(queue.account());
            return new Shown(queue, queue.isFifo() ? found : visibleFirst(found, now), now);
        });
    }

    /** LocalStack's order of a standard queue: visible messages, then those in flight, then delayed ones. */
    private static List<Browsed> visibleFirst(List<Browsed> found, long now) {
        return found.stream()
                .sorted(Comparator.comparing((Browsed browsed) -> !browsed.isVisible(now))
                        .thenComparing(browsed -> browsed.isDelayed(now)))
                .toList();
    }

    /**
     * The messages shown by the endpoint, with all attributes and also {@code IsVisible} and {@code IsDelayed}.
     *
     * @param now when the messages were read, epoch milliseconds
     */
    private record Shown(Queue queue, List<Browsed> found, long now) implements Result {

        /** Takes the place of a receipt handle; no action accepts it. */
        private static final String NO_HANDLE = "SQS/BACKDOOR/ACCESS";

        private static final Set<SystemAttribute> ALL = EnumSet.allOf(SystemAttribute.class);

        @Override
        public void write(Writer out) {
            out.list(Member.MESSAGES, found, this::write);
        }

        private void write(Browsed browsed, Writer out) {
            Message message = browsed.seen().message();
            Map<String, String> attributes = SystemAttribute.values(ALL, queue, browsed.seen());
            attributes.put("IsVisible", Boolean.toString(browsed.isVisible(now)));
            attributes.put("IsDelayed", Boolean.toString(browsed.isDelayed(now)));
            ReceiveMessage.writeMessage(
                    message, NO_HANDLE, attributes, message.attributes().user(), out);
        }

        @Override
        public long renderedBytes() {
            return found.stream()
                    .mapToLong(browsed ->
                            ReceiveMessage.renderedBytes(browsed.seen().message()))
                    .sum();
        }
    }
}
