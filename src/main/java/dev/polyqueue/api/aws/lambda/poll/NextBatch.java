package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.engine.function.MappingDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Collects received messages until they make a batch (contract section 4). Not thread-safe. */
final class NextBatch {

    private List<HeldMessage> messages = new ArrayList<>();

    void add(List<HeldMessage> received) {
        messages.addAll(received);
    }

    void retain(UnaryOperator<List<HeldMessage>> choose) {
        messages = new ArrayList<>(choose.apply(messages));
    }

    int size() {
        return messages.size();
    }

    /** @param now by the account's clock, in epoch milliseconds */
    boolean isComplete(MappingDefinition mapping, long now) {
        if (messages.isEmpty()) {
            return false;
        }
        boolean clockWasSetBack = now < windowStart();
        return messages.size() >= mapping.batchSize()
                || now >= windowEnd(mapping)
                || clockWasSetBack
                || countFitting() < messages.size();
    }

    /** {@link Long#MAX_VALUE} if no window has begun. */
    long windowEnd(MappingDefinition mapping) {
        return messages.isEmpty()
                ? Long.MAX_VALUE
                : windowStart() + mapping.window().toMillis();
    }

    private long windowStart() {
        return messages.getFirst().receipt().receivedAt();
    }

    /** How many messages fit into one event. The first always does. */
    private int countFitting() {
        long bytes = 0;
        for (int i = 0; i < messages.size(); i++) {
            bytes += messages.get(i).record().length;
            if (i > 0 && SqsEvent.size(i + 1, bytes) > SqsEvent.MAX_BYTES) {
                return i;
            }
        }
        return messages.size();
    }

    /** Removes a batch. The rest begins the next one. */
    List<HeldMessage> take(int batchSize) {
        List<HeldMessage> first = messages.subList(0, Math.min(batchSize, countFitting()));
        List<HeldMessage> batch = List.copyOf(first);
        first.clear();
        return batch;
    }

    /** Whether a message is of the same FIFO message group as one of the others. */
    boolean sharesGroupWith(List<HeldMessage> others) {
        Set<String> groups = groupsOf(messages);
        return !groups.isEmpty() && others.stream().anyMatch(other -> groups.contains(other.messageGroup()));
    }

    /** Removes the messages that are in the same FIFO message group as one of the others. */
    List<HeldMessage> takeFollowersOf(List<HeldMessage> others) {
        Set<String> groups = groupsOf(others);
        List<HeldMessage> taken = messages.stream()
                .filter(message -> groups.contains(message.messageGroup()))
                .toList();
        messages.removeIf(message -> groups.contains(message.messageGroup()));
        return taken;
    }

    private static Set<String> groupsOf(List<HeldMessage> messages) {
        return messages.stream()
                .map(HeldMessage::messageGroup)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }
}
