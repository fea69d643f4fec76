package dev.polyqueue.admin.testtools.history;

import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventSource.InTopic;
import dev.polyqueue.engine.queue.QueueKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Links the events before and after a message has moved to another queue, where it may have another ID. */
final class MessageLinks {

    /** How many of the latest arrivals an abandoned push is compared with. Its dead letter arrives just before it. */
    private static final int MAX_CANDIDATES = 1_000;

    private final Map<Long, Long> firstIds = new HashMap<>();
    private final Map<Long, MessageEvent> abandonedPushes = new HashMap<>();

    /** @param events an account's events, oldest first */
    MessageLinks(List<MessageEvent> events, SourceNameResolver names) {
        Deque<MessageEvent> candidates = new ArrayDeque<>();
        Map<Long, Long> publishedAt = new HashMap<>();
        MessageEvent previous = null;
        for (MessageEvent event : events) {
            if (event.type() == EventType.SENT && previous != null && isMove(previous)) {
                firstIds.put(event.message().id(), firstId(previous.message().id()));
            } else if (event.type() == EventType.SENT) {
                candidates.addLast(event);
                if (candidates.size() > MAX_CANDIDATES) {
                    candidates.removeFirst();
                }
            } else if (event.type() == EventType.PUBLISHED) {
                publishedAt.put(event.message().id(), event.number());
            } else if (isDeadLetteredPush(event) && event.source() instanceof InTopic in) {
                long published = publishedAt.getOrDefault(event.message().id(), 0L);
                QueueKey target =
                        in.topic().deadLetterQueueOf(in.subscriptions().getFirst());
                candidates.stream()
                        .filter(sent -> sent.number() > published)
                        .filter(sent -> ((InQueue) sent.source()).queue().key().equals(target))
                        .filter(sent -> carries(sent.message().body(), event, names))
                        .findFirst()
                        .ifPresent(sent -> {
                            candidates.removeIf(each -> each == sent);
                            abandonedPushes.put(sent.message().id(), event);
                        });
            }
            previous = event;
        }
    }

    private static boolean isDeadLetteredPush(MessageEvent event) {
        return event.type() == EventType.PUSH_ABANDONED
                && String.valueOf(event.detail()).contains(MessageEvent.PUSH_DEAD_LETTERED);
    }

    /** Whether the next event is the message's arrival in another queue. */
    private static boolean isMove(MessageEvent event) {
        return event.type() == EventType.DEAD_LETTERED || event.type() == EventType.REDRIVEN;
    }

    /** Nothing stored links a dead letter to its push, but it is the published body, or an envelope with its ID. */
    private static boolean carries(byte @Nullable [] body, MessageEvent push, SourceNameResolver names) {
        String id = names.messageId(push);
        return body != null
                && (Arrays.equals(body, push.message().body())
                        || id != null && new String(body, StandardCharsets.ISO_8859_1).contains(id));
    }

    /** The ID that a message had in its first queue. */
    long firstId(long messageId) {
        return firstIds.getOrDefault(messageId, messageId);
    }

    /** The {@code pushAbandoned} event that brought a message into its first queue, or null. */
    @Nullable
    MessageEvent abandonedPush(long messageId) {
        return abandonedPushes.get(firstId(messageId));
    }
}
