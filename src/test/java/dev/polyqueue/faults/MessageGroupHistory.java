package dev.polyqueue.faults;

import static java.util.stream.Collectors.groupingBy;

import dev.polyqueue.faults.Operation.Delivery;
import dev.polyqueue.faults.Operation.Send;
import dev.polyqueue.faults.Operation.VisibilityChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The messages of one FIFO message group, and the rules for them (SQS contract, sections 5.9 and 5.10). A receive
 * returns messages from the head of the message group, so every earlier message is deleted or comes first in the same
 * response. In OCI, it also waits for the later messages that are in flight (OCI contract, section 3.8).
 */
final class MessageGroupHistory {

    /** In the order of their sequence numbers. A message that no response has mentioned has none, and is left out. */
    private final List<MessageHistory> messages;

    private MessageGroupHistory(List<MessageHistory> messages) {
        this.messages = messages.stream()
                .sorted(Comparator.comparing(
                        (MessageHistory message) -> message.sequenceNumbers().get(0)))
                .toList();
    }

    static Stream<MessageGroupHistory> of(List<MessageHistory> messages) {
        return messages.stream()
                .filter(message ->
                        !message.sends().isEmpty() && !message.sequenceNumbers().isEmpty())
                .collect(groupingBy(message -> List.of(
                        message.queue(),
                        Objects.requireNonNull(message.sends().get(0).messageGroup()))))
                .values()
                .stream()
                .map(MessageGroupHistory::new);
    }

    Stream<Violation> violations() {
        return Stream.of(
                        duplicates(),
                        wrongSequenceNumbers(),
                        overtakings(),
                        deliveriesWhileBusy(),
                        extensionsWhileBusy())
                .flatMap(List::stream);
    }

    private List<Violation> duplicates() {
        return messages.stream()
                .filter(message -> message.sequenceNumbers().size() > 1)
                .map(message -> new Violation(
                        Rule.FIFO_DEDUPLICATION, message + " has the sequence numbers " + message.sequenceNumbers()))
                .toList();
    }

    private List<Violation> wrongSequenceNumbers() {
        List<Violation> violations = new ArrayList<>();
        for (int i = 1; i < messages.size(); i++) {
            MessageHistory message = messages.get(i);
            messages.subList(0, i).stream()
                    .filter(lower -> wasSentBefore(message, lower)
                            || lower.sequenceNumbers().equals(message.sequenceNumbers()))
                    .findFirst()
                    .ifPresent(lower -> violations.add(new Violation(
                            Rule.FIFO_ORDER,
                            "the sequence number of %s is not above that of %s"
                                    .formatted(lower.sends(), message.sends()))));
        }
        return violations;
    }

    private static boolean wasSentBefore(MessageHistory first, MessageHistory second) {
        if (first.sends().size() == 1 && second.sends().size() == 1) {
            Send one = first.sends().get(0);
            Send other = second.sends().get(0);
            if (one.request().id() == other.request().id()) {
                return one.position() < other.position();
            }
        }
        return first.sends().stream()
                .filter(Send::isAcknowledged)
                .anyMatch(send -> second.sends().stream().allMatch(later -> later.start() > send.end()));
    }

    private List<Violation> overtakings() {
        long[] deletions =
                messages.stream().mapToLong(MessageHistory::earliestDeletion).toArray();
        List<Violation> violations = new ArrayList<>();
        for (int i = 1; i < messages.size(); i++) {
            for (Delivery delivery : messages.get(i).deliveries()) {
                Optional<Violation> violation = Optional.empty();
                for (int earlier = i - 1; earlier >= 0 && violation.isEmpty(); earlier--) {
                    violation = overtaking(delivery, messages.get(earlier), deletions[earlier]);
                }
                violation.ifPresent(violations::add);
            }
        }
        return violations;
    }

    /** Looks only for holders of later messages, because {@link #overtakings} finds those of earlier ones. */
    private List<Violation> deliveriesWhileBusy() {
        List<Violation> violations = new ArrayList<>();
        if (messages.get(0).queue().type() != QueueType.OCI_FIFO) {
            return violations;
        }
        List<Delivery> ofEarlier = new ArrayList<>();
        for (MessageHistory held : messages) {
            long deletion = held.earliestDeletion();
            for (Delivery holder : held.deliveries()) {
                ofEarlier.stream()
                        .filter(delivery -> holder.end() < delivery.start() && delivery.end() < deletion)
                        .filter(delivery -> !held.mayBeReleased(holder, delivery.end()))
                        .forEach(delivery -> violations.add(within(delivery, holder)));
            }
            ofEarlier.addAll(held.deliveries());
        }
        return violations;
    }

    /** An OCI receipt outlives its visibility timeout, but must not hide a message while another receive holds one. */
    private List<Violation> extensionsWhileBusy() {
        List<Violation> violations = new ArrayList<>();
        if (messages.get(0).queue().type() != QueueType.OCI_FIFO) {
            return violations;
        }
        List<VisibilityChange> extensions = messages.stream()
                .flatMap(message -> message.changes().stream())
                .filter(change ->
                        change.isAcknowledged() && !change.visibilityTimeout().isZero())
                .toList();
        for (MessageHistory held : messages) {
            long deletion = held.earliestDeletion();
            for (Delivery holder : held.deliveries()) {
                extensions.stream()
                        .filter(change -> !change.message().equals(holder.message()))
                        .filter(change -> change.delivery().request().id()
                                != holder.request().id())
                        .filter(change -> holder.end() < change.start() && change.end() < deletion)
                        .filter(change -> !held.mayBeReleased(holder, change.end()))
                        .forEach(change -> violations.add(within(change, holder)));
            }
        }
        return violations;
    }

    private static Violation within(Operation hiding, Delivery holder) {
        return new Violation(Rule.ONE_HOLDER_OF_A_MESSAGE_GROUP, "[" + hiding + "] is within [" + holder + "]");
    }

    private static Optional<Violation> overtaking(Delivery delivery, MessageHistory earlier, long earliestDeletion) {
        for (Delivery other : earlier.deliveries()) {
            if (other.request().id() == delivery.request().id()) {
                return other.position() < delivery.position()
                        ? Optional.empty()
                        : Optional.of(new Violation(Rule.FIFO_ORDER, "[" + delivery + "] came before [" + other + "]"));
            }
        }
        if (earliestDeletion <= delivery.end()) {
            return Optional.empty();
        }
        return Optional.of(earlier.deliveries().stream()
                .filter(holder -> holder.end() < delivery.end() && !earlier.mayBeReleased(holder, delivery.end()))
                .findFirst()
                .map(holder -> within(delivery, holder))
                .orElseGet(() -> new Violation(Rule.FIFO_ORDER, "[" + delivery + "] has overtaken " + earlier)));
    }
}
