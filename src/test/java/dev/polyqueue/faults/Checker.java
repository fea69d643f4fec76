package dev.polyqueue.faults;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import dev.polyqueue.faults.Operation.Delete;
import dev.polyqueue.faults.Operation.Delivery;
import dev.polyqueue.faults.Operation.Settlement;
import dev.polyqueue.faults.Operation.VisibilityChange;
import dev.polyqueue.faults.Request.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the violations of the {@link Rule}s in a history.
 *
 * <p>A request takes effect at some instant between its start and its response, and one with an {@link Outcome#UNKNOWN}
 * outcome at any later instant or never. The checker reports only what no such instants explain. A slow machine makes
 * requests longer, which permits more, so it cannot cause a false alarm.
 */
final class Checker {

    /** Servers follow the clock of the database, and may differ from it by this much. */
    static final Duration CLOCK_TOLERANCE = Duration.ofMillis(100);

    private final History history;
    private final List<Queue> queues;
    private final List<MessageHistory> messages;
    private final Map<Queue, Long> firstUnansweredReceives;

    /** @param history in which no request is still in progress */
    Checker(History history, List<Queue> queues) {
        this.history = history;
        this.queues = queues;
        Duration tolerance = CLOCK_TOLERANCE.plus(history.clockDrift());
        messages = history.operations().stream()
                .collect(groupingBy(
                        operation -> List.of(operation.queue(), operation.message()), LinkedHashMap::new, toList()))
                .values()
                .stream()
                .map(operations -> new MessageHistory(operations, tolerance))
                .toList();
        firstUnansweredReceives = history.requests().stream()
                .filter(request -> request.action() == Action.RECEIVE && request.failed())
                .collect(toMap(Request::queue, Request::start, Math::min));
    }

    /** All violations, sorted by rule. The history must end with consumers that have emptied the queues. */
    List<Violation> violations() {
        return Stream.of(
                        lost().stream(),
                        messages.stream().flatMap(Checker::doubled),
                        messages.stream().flatMap(Checker::invented),
                        messages.stream().flatMap(Checker::foundAfterDeletion),
                        messages.stream().flatMap(Checker::deliveredWhileHeld),
                        messages.stream().flatMap(this::deliveredDespiteChange),
                        messages.stream().flatMap(Checker::wrongReceiveCounts),
                        messages.stream().flatMap(Checker::wronglyAccepted),
                        messages.stream().flatMap(Checker::wronglyRefused),
                        MessageGroupHistory.of(messages).flatMap(MessageGroupHistory::violations),
                        stalls())
                .flatMap(violations -> violations)
                .sorted(Comparator.comparing(Violation::rule))
                .toList();
    }

    /**
     * Compares the archives with the history, once consumers have emptied the queues.
     *
     * @param archives for each message's name, the archive of each of its copies
     */
    List<Violation> wronglyArchived(Map<String, List<String>> archives) {
        Map<String, Long> deliveredBy = messages.stream()
                .filter(message -> !message.deliveries().isEmpty())
                .collect(groupingBy(message -> message.deliveries().getFirst().message(), Collectors.counting()));
        return Stream.concat(deliveredBy.keySet().stream(), archives.keySet().stream())
                .distinct()
                .<Violation>mapMulti((name, violations) -> {
                    List<String> places = archives.getOrDefault(name, List.of());
                    long queues = deliveredBy.getOrDefault(name, 0L);
                    if (places.size() != queues || Set.copyOf(places).size() != queues) {
                        violations.accept(new Violation(
                                Rule.ARCHIVED_ONCE,
                                "%s was delivered by %d queues, but is archived in %s"
                                        .formatted(name, queues, places)));
                    }
                })
                .toList();
    }

    /** The messages that are lost unless a consumer still receives them. */
    List<Violation> lost() {
        return Stream.concat(gone(), partlyArrived()).toList();
    }

    private Stream<Violation> gone() {
        return messages.stream()
                .filter(MessageHistory::mustStillExist)
                .map(message -> new Violation(
                        Rule.NOTHING_LOST,
                        "%s is gone, but was not deleted after its %d deliveries"
                                .formatted(message, message.deliveries().size())));
    }

    /** If the send was acknowledged, such a message is {@link #gone}. */
    private Stream<Violation> partlyArrived() {
        Map<String, Delivery> arrived = messages.stream()
                .filter(message -> !message.sends().isEmpty())
                .flatMap(message -> message.deliveries().stream())
                .collect(toMap(Delivery::message, delivery -> delivery, (first, later) -> first));
        return messages.stream()
                .filter(message -> message.deliveries().isEmpty() && !message.mustStillExist())
                .flatMap(message -> message.sends().stream().limit(1))
                .filter(send -> arrived.containsKey(send.message()))
                .map(send -> violation(Rule.ALL_OR_NONE, send, "never arrived, despite", arrived.get(send.message())));
    }

    private static Stream<Violation> doubled(MessageHistory message) {
        return pairs(message.deliveries())
                .filter(pair -> !Objects.equals(pair.first.id(), pair.second.id()))
                .map(pair -> violation(Rule.NOTHING_DOUBLED, pair.second, "is another copy than", pair.first));
    }

    private static Stream<Violation> invented(MessageHistory message) {
        return message.deliveries().stream()
                .filter(delivery -> message.sends().stream().noneMatch(send -> send.start() <= delivery.end()))
                .map(delivery -> new Violation(Rule.NOTHING_INVENTED, "[" + delivery + "] had not been sent"));
    }

    private static Stream<Violation> foundAfterDeletion(MessageHistory message) {
        List<Operation> found = new ArrayList<>(message.deliveries());
        found.addAll(message.changes());
        if (!message.queue().type().acceptsRepeatedDeletes()) {
            found.addAll(message.deletes());
        }
        return message.deletes().stream()
                .filter(Delete::isAcknowledged)
                .min(Comparator.comparingLong(Delete::end))
                .stream()
                .flatMap(delete -> found.stream()
                        .filter(operation -> operation.isAcknowledged() && operation.start() > delete.end())
                        .map(operation -> violation(Rule.DELETED_FOR_GOOD, operation, "began after", delete)));
    }

    private static Stream<Violation> deliveredWhileHeld(MessageHistory message) {
        return pairs(message.deliveries())
                .filter(pair -> !message.mayPrecede(pair.first, pair.second))
                .filter(pair -> !message.mayPrecede(pair.second, pair.first))
                .map(pair -> violation(Rule.ONE_HOLDER_OF_A_MESSAGE, pair.second, "overlaps", pair.first));
    }

    private Stream<Violation> deliveredDespiteChange(MessageHistory message) {
        return message.changes().stream()
                .filter(change -> change.isAcknowledged() && !mayBeUndoneByHangUp(message, change))
                .flatMap(change -> message.deliveries().stream()
                        .filter(delivery -> follows(message, delivery, change))
                        .filter(delivery -> !message.mayBeReleased(change, delivery.end()))
                        .map(delivery -> violation(Rule.ONE_HOLDER_OF_A_MESSAGE, delivery, "is within", change)));
    }

    /** Whether the delivery took effect after the change. Unless older handles work, every later delivery did. */
    private static boolean follows(MessageHistory message, Delivery delivery, VisibilityChange change) {
        boolean wouldEndTheHandle = !message.queue().type().acceptsOlderHandles()
                && delivery.receiveCount() > change.delivery().receiveCount();
        return delivery.start() > change.end() || (wouldEndTheHandle && delivery.end() >= change.start());
    }

    /**
     * A server may release the messages of a client that has hung up (SQS contract, section 5.3). If an older handle
     * has changed the timeout of that client's receive, this undoes the change.
     */
    private boolean mayBeUndoneByHangUp(MessageHistory message, VisibilityChange change) {
        return message.queue().type().acceptsOlderHandles()
                && firstUnansweredReceives.getOrDefault(message.queue(), Long.MAX_VALUE) <= change.end()
                && message.deliveries().stream()
                        .noneMatch(holder ->
                                holder.end() < change.start() && !message.mayBeReleased(holder, change.end()));
    }

    private static Stream<Violation> wrongReceiveCounts(MessageHistory message) {
        return pairs(message.deliveries())
                .filter(pair -> pair.first.receiveCount() == pair.second.receiveCount()
                        || (pair.first.receiveCount() > pair.second.receiveCount()
                                && pair.first.end() < pair.second.start()))
                .map(pair -> violation(Rule.RECEIVE_COUNT_GROWS, pair.second, "does not count", pair.first));
    }

    private static Stream<Violation> wronglyAccepted(MessageHistory message) {
        QueueType type = message.queue().type();
        return message.settlements().stream()
                .filter(Settlement::isAcknowledged)
                .filter(settlement -> (!type.acceptsOlderHandles() && message.wasSuperseded(settlement))
                        || (!type.acceptsExpiredHandles() && message.hadExpired(settlement))
                        || message.rivals(settlement)
                                .anyMatch(change -> change.isAcknowledged() && change.end() < settlement.start()))
                .filter(settlement -> !(isRepeatable(settlement) && message.mayBeDeletedByAnother(settlement)))
                .map(settlement -> violation(
                        Rule.RECEIPT_HANDLES, settlement, "had an outdated handle of", settlement.delivery()));
    }

    private static Stream<Violation> wronglyRefused(MessageHistory message) {
        return message.settlements().stream()
                .filter(settlement -> settlement.outcome() == Outcome.REFUSED)
                .filter(settlement -> message.queue().type().acceptsOlderHandles()
                        || !message.mayBeReleased(settlement.delivery(), settlement.end()))
                .filter(settlement ->
                        message.rivals(settlement).noneMatch(change -> change.mayTakeEffect(0, settlement.end())))
                .filter(settlement -> isRepeatable(settlement) || !message.mayBeDeletedByAnother(settlement))
                .map(settlement ->
                        violation(Rule.RECEIPT_HANDLES, settlement, "had a valid handle of", settlement.delivery()));
    }

    /** Whether it succeeds on a deleted message. */
    private static boolean isRepeatable(Settlement settlement) {
        return settlement instanceof Delete && settlement.queue().type().acceptsRepeatedDeletes();
    }

    private Stream<Violation> stalls() {
        return history.injections().stream().flatMap(injection -> {
            List<String> missing = Progress.missing(
                    history, queues, injection.running(), injection.healed(), injection.observedUntil());
            return missing.isEmpty()
                    ? Stream.empty()
                    : Stream.of(new Violation(Rule.PROGRESS, "after [" + injection + "] there was no " + missing));
        });
    }

    private static Violation violation(Rule rule, Operation one, String relation, Operation other) {
        return new Violation(rule, "[" + one + "] " + relation + " [" + other + "]");
    }

    /** Each pair once, with the delivery whose response came first as its first. */
    private static Stream<Pair> pairs(List<Delivery> deliveries) {
        List<Delivery> sorted = deliveries.stream()
                .sorted(Comparator.comparingLong(Delivery::end))
                .toList();
        List<Pair> pairs = new ArrayList<>();
        for (int second = 1; second < sorted.size(); second++) {
            for (Delivery first : sorted.subList(0, second)) {
                pairs.add(new Pair(first, sorted.get(second)));
            }
        }
        return pairs.stream();
    }

    private record Pair(Delivery first, Delivery second) {}
}
