package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.engine.function.MappingDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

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
        return messages.isEmpty() ? Long.MAX_VALUE : windowStart() + mapping.window().toMillis();
    }

    private long windowStart() {
        return messages.get(0).receipt().receivedAt();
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
    List<HeldMessage> take(MappingDefinition mapping) {
        List<HeldMessage> first = messages.subList(0, Math.min(mapping.batchSize(), countFitting()));
        List<HeldMessage> batch = List.copyOf(first);
        first.clear();
        return batch;
    }

    List<HeldMessage> takeAll() {
        List<HeldMessage> all = messages;
        messages = new ArrayList<>();
        return all;
    }

    /** Whether a message is of one of these FIFO message groups. */
    boolean hasAnyOf(Set<String> groups) {
        return !groups.isEmpty() && messages.stream().anyMatch(message -> groups.contains(message.messageGroup()));
    }

    /** Removes the messages of these FIFO message groups. */
    List<HeldMessage> takeAllOf(Set<String> groups) {
        List<HeldMessage> taken = messages.stream()
                .filter(message -> groups.contains(message.messageGroup()))
                .toList();
        messages.removeAll(taken);
        return taken;
    }
}
