package dev.polyqueue.admin.testtools.check;

import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.admin.MessageBodies.Content;
import dev.polyqueue.admin.MessageBodies.Wrapper;
import dev.polyqueue.admin.testtools.ConditionalOnTestTools;
import dev.polyqueue.admin.testtools.FailureTexts;
import dev.polyqueue.admin.testtools.history.EventSource;
import dev.polyqueue.admin.testtools.history.EventSource.InQueue;
import dev.polyqueue.admin.testtools.history.EventType;
import dev.polyqueue.admin.testtools.history.History;
import dev.polyqueue.admin.testtools.history.MessageCopy;
import dev.polyqueue.admin.testtools.history.MessageEvent;
import dev.polyqueue.admin.testtools.history.SourceNameResolver;
import dev.polyqueue.api.NearMiss;
import dev.polyqueue.engine.time.ClockRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Describes message events and states for failure messages. */
@Component
@ConditionalOnTestTools
final class MessageDescriber {

    /** The most lines in one list of a failure message. */
    static final int MAX_LINES = 5;

    /** How many skipped or dropped messages are searched for a near miss. Each is matched against its filters again. */
    private static final int MAX_EXPLAINED = 200;

    /** @param place the {@link EventSource#identity} of an OCI FIFO queue's messages, or of its dead letters */
    private record FifoChannel(Object place, @Nullable String name) {

        FifoChannel(MessageCopy copy) {
            this(copy.source().identity(), copy.last().message().messageGroup());
        }
    }

    private final History history;
    private final SourceNameResolver names;
    private final ClockRegistry clocks;
    private final MappingInspector mappingInspector;

    MessageDescriber(
            History history, SourceNameResolver names, ClockRegistry clocks, MappingInspector mappingInspector) {
        this.history = history;
        this.names = names;
        this.clocks = clocks;
        this.mappingInspector = mappingInspector;
    }

    /**
     * Describes the states of the first few messages, each on a new line. Messages in the same state share a line,
     * except that those that only just miss a filter do not hide behind those that it is meant to skip.
     */
    String states(List<MessageCopy> copies) {
        Set<MessageEvent> nearMisses =
                nearFilterMisses(copies.stream().map(MessageCopy::last)).collect(Collectors.toSet());
        Map<FifoChannel, List<MessageCopy>> batches = batchesInFlight(copies);
        Map<Object, List<MessageCopy>> alike = copies.stream()
                .collect(Collectors.groupingBy(
                        copy -> List.of(
                                groupingKey(copy),
                                nearMisses.contains(copy.last()),
                                batchAhead(copy, batches).isEmpty()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return alike.values().stream()
                .limit(MAX_LINES)
                .map(same -> "\n- " + message(same.getFirst().last()) + " " + state(same.getFirst())
                        + busyChannel(batchAhead(same.getFirst(), batches))
                        + (same.size() == 1
                                ? "."
                                : " (and " + FailureTexts.count(same.size() - 1, "other") + " like it).")
                        + failure(same.getFirst()))
                .collect(Collectors.joining("", "", envelopeHint(alike.values())));
    }

    /** Reads the history again, because the batch that holds up a message need not be among the described ones. */
    private Map<FifoChannel, List<MessageCopy>> batchesInFlight(List<MessageCopy> described) {
        Set<String> accounts = described.stream()
                .filter(MessageDescriber::isInFifoChannel)
                .map(copy -> copy.source().account())
                .collect(Collectors.toSet());
        return MessageCopy.of(history.sinceReset(accounts)).stream()
                .filter(copy -> isInFifoChannel(copy) && copy.isInFlight(now(copy)))
                .collect(Collectors.groupingBy(FifoChannel::new));
    }

    private static boolean isInFifoChannel(MessageCopy copy) {
        return copy.source() instanceof InQueue in && in.queue().hasFifoChannels();
    }

    /** The messages in flight that a visible message waits for. They can be later ones of its channel. */
    private List<MessageCopy> batchAhead(MessageCopy copy, Map<FifoChannel, List<MessageCopy>> batches) {
        boolean isVisible = copy.isPending() && copy.last().type() != EventType.DEDUPLICATED && !isHidden(copy);
        return isVisible ? batches.getOrDefault(new FifoChannel(copy), List.of()) : List.of();
    }

    /** Continues a state, as in "; its channel eu is busy while message 7 is in flight"; empty without a batch. */
    private String busyChannel(List<MessageCopy> batch) {
        if (batch.isEmpty()) {
            return "";
        }
        MessageEvent first = batch.getFirst().last();
        return "; its channel " + first.message().messageGroup() + " is busy while message " + names.messageId(first)
                + (batch.size() == 1 ? " is" : " and " + FailureTexts.count(batch.size() - 1, "other") + " are")
                + " in flight";
    }

    /** Says, on a new line for each consumer group, that a fault's duplicate is waiting in it. */
    String waitingDuplicates(List<? extends EventSource> groups) {
        return groups.stream()
                .limit(MAX_LINES)
                .map(group -> "\n- A duplicate created by a fault is waiting in " + names.label(group)
                        + ". Its delay runs in real time, so settle must be longer than that delay.")
                .collect(Collectors.joining());
    }

    /** Those of the first skipped or dropped messages that only just miss a filter. */
    Stream<MessageEvent> nearFilterMisses(Stream<MessageEvent> events) {
        return events.filter(event -> event.type() == EventType.DROPPED || event.isNotSelected())
                .limit(MAX_EXPLAINED)
                .filter(event -> NearMiss.isIn(reason(event)));
    }

    /** Says that the event's message went nowhere, and why. It must be dropped, or skipped by all subscriptions. */
    String unmatched(MessageEvent event) {
        return message(event) + " " + wentNowhere(event) + ".";
    }

    /** Like {@link #unmatched(MessageEvent)}, but first counts all such messages of the example's queue or topic. */
    String unmatched(MessageEvent example, int count, boolean isLowerBound) {
        if (count == 1) {
            return unmatched(example);
        }
        return (isLowerBound ? "At least " : "") + count + " messages "
                + (example.type() == EventType.DROPPED ? "were dropped from " : "matched no subscription to topic ")
                + names.name(example.source()) + ". For example: " + unmatched(example);
    }

    private String wentNowhere(MessageEvent event) {
        String name = names.name(event.source());
        if (event.type() == EventType.DROPPED && event.detail() != null) { // by a trigger
            return "was dropped from " + name + " because " + event.detail();
        }
        return (event.type() == EventType.DROPPED
                        ? "was dropped because it matches no consumer group in " + name
                        : "matched no subscription to topic " + name)
                + reason(event);
    }

    /** A sentence with a leading space, or nothing if no consumer was late and no function has failed. */
    static String failure(MessageCopy copy) {
        MessageEvent failure = copy.failure();
        MessageEvent late = copy.late();
        return (late == null ? "" : " At least once, " + late.detail() + ".")
                + (failure == null ? "" : " Its last failed invocation: " + failure.detail());
    }

    /** A consumer that does not expect an envelope finds none of its fields, and often fails far from the cause. */
    private String envelopeHint(Collection<List<MessageCopy>> groups) {
        List<String> queues = groups.stream()
                .map(same -> same.getFirst())
                .filter(copy -> copy.receives() > 0
                        && isInSnsEnvelope(copy.last().message().body()))
                .map(copy -> names.displayName(copy.source()))
                .distinct()
                .toList();
        return queues.isEmpty()
                ? ""
                : "\nThe consumer of " + FailureTexts.list(queues)
                        + " received an SNS envelope. That is fine if it unwraps the envelope's Message. If it"
                        + " does not, set RawMessageDelivery on the subscription.";
    }

    private static boolean isInSnsEnvelope(byte @Nullable [] body) {
        return body != null && MessageBodies.payload(body).wrappers().indexOf(Wrapper.SNS) == 0;
    }

    /** Names wrappers from the innermost to the outermost, as in "inside Base64 inside an MNS envelope". */
    static String inside(List<Wrapper> wrappers) {
        return wrappers.stream()
                .map(wrapper -> "inside " + wrapper.label())
                .reduce((outer, inner) -> inner + " " + outer)
                .orElse("");
    }

    private Object groupingKey(MessageCopy copy) {
        return List.of(
                copy.source().identity(),
                copy.last().type(),
                copy.receives(),
                copy.wasDeleted(),
                isHidden(copy),
                batchingWindow(copy),
                Optional.ofNullable(copy.late()).map(MessageEvent::type),
                Optional.ofNullable(copy.failure()).map(MessageEvent::detail));
    }

    /** Names the event's message, as in "Message 7 {"id": "42"}". */
    String message(MessageEvent event) {
        return (event.type() == EventType.CONFIRMATION_FAILED ? "A confirmation" : "Message") + idAndBody(event);
    }

    /** Describes, on a new line, how the event's message differs from what a check expects. */
    String nearMiss(MessageEvent event, List<String> differences) {
        return "\n- " + message(event) + " has " + FailureTexts.list(differences) + ".";
    }

    /** Says who skipped the message of a {@code skipped} event, and why. */
    String skip(MessageEvent event) {
        return message(event) + " " + state(MessageCopy.first(event.source(), event)) + ".";
    }

    /** Describes an event with its time in UTC, as in "12:00:01.250 sent in orders: 7 {"id": "42"}". */
    String event(MessageEvent event) {
        String time = DateTimeFormatter.ofPattern("HH:mm:ss.SSS")
                .format(Instant.ofEpochMilli(event.time()).atOffset(ZoneOffset.UTC));
        return time + " " + event.type().label() + " in " + names.label(event.source()) + ":" + idAndBody(event)
                + reason(event);
    }

    /** Formats the event's reason, as in " (the queue mails does not exist)"; empty if it has none. */
    private String reason(MessageEvent event) {
        String reason = names.reason(event);
        return reason == null ? "" : " (" + reason + ")";
    }

    private String idAndBody(MessageEvent event) {
        String id = names.messageId(event);
        byte[] body = event.asDelivered().message().body();
        return (id == null ? "" : " " + id) + (body == null ? "" : " " + payload(body));
    }

    private static String payload(byte[] body) {
        Content<String> payload = MessageBodies.payload(body);
        return quoted(FailureTexts.excerpt(payload.value()))
                + (payload.wrappers().isEmpty() ? "" : " (" + inside(payload.wrappers()) + ")");
    }

    /** JSON needs no quotes to stand out from a sentence. */
    private static String quoted(String body) {
        return body.startsWith("{") || body.startsWith("[") ? body : '"' + body + '"';
    }

    /**
     * Describes a message's state, as in "was received 1 time and never deleted; it is in flight in orders for another
     * 29 s".
     */
    private String state(MessageCopy copy) {
        MessageEvent last = copy.last();
        String where = names.label(copy.source());
        Optional<Duration> window = batchingWindow(copy);
        if (window.isPresent()) {
            return "is in flight in " + where
                    + " and has no outcome yet. The queue's trigger holds messages for a batching window of "
                    + FailureTexts.duration(window.get()) + "; advance the clock to end it";
        }
        String received = "was received " + FailureTexts.count(copy.receives(), "time");
        String receivedAnd = copy.receives() == 0 ? "was " : received + " and ";
        String remaining = " for another " + FailureTexts.duration(Duration.ofMillis(last.visibleAt() - now(copy)));
        if (copy.wasDeleted() && copy.isPending()) {
            return "was deleted, and then a fault delivered it again; that duplicate "
                    + (isHidden(copy)
                            ? "is in flight in " + where + remaining
                            : (last.type() == EventType.RELEASED ? "was released in " : "has timed out in ") + where);
        }
        String reason = reason(last);
        String notDeleted = copy.late() != null && copy.late().type() == EventType.LATE_DELETE
                ? "not deleted in time"
                : "never deleted";
        return switch (last.type()) {
            case DEDUPLICATED ->
                "was discarded by " + where + " because it has the same deduplication ID as an earlier message"
                        + deduplicationScope(copy);
            case SENT ->
                isHidden(copy)
                        ? "is delayed in " + where + remaining
                        : "is waiting in " + where + " and has not been received";
            case RECEIVED, EXTENDED ->
                copy.receives() == 0 && isHidden(copy)
                        ? "is hidden in " + where + remaining
                        : receivedAnd + notDeleted + "; it is "
                                + (isHidden(copy) ? "in flight in " + where + remaining : "visible again in " + where);
            case RELEASED -> receivedAnd + "released instead of deleted; it is visible again in " + where + reason;
            case INVOKE_FAILED -> "was not processed in " + where;
            case LATE_DELETE, LATE_EXTENSION -> "was not processed in time in " + where;
            case DROPPED -> wentNowhere(last);
            case DEAD_LETTERED ->
                (copy.receives() == 0 ? "was" : received + ", " + notDeleted + ", and") + " dead-lettered from "
                        + where;
            case REDRIVEN -> "was moved out of " + where + " by a redrive";
            case DELETED -> receivedAnd + "deleted from " + where;
            case EXPIRED -> "expired in " + where;
            case PURGED -> "was purged from " + where;
            case PUBLISHED ->
                "was published to " + where
                        + (copy.isPending() ? " and has not been pushed yet" : ", but it matches no subscription");
            case SKIPPED -> "was skipped by " + where + reason;
            case CONFIRMATION_FAILED -> "could not be pushed by " + where + reason;
            case PUSHED -> "was pushed by " + where + reason;
            case PUSH_FAILED ->
                "could not be pushed by " + where + " after " + FailureTexts.count(last.attempts(), "attempt") + reason;
            case PUSH_ABANDONED ->
                "was abandoned by " + where + " after " + FailureTexts.count(last.attempts(), "attempt") + reason;
        };
    }

    private static String deduplicationScope(MessageCopy duplicate) {
        return duplicate.source() instanceof InQueue in && in.queue().hasFifoChannels()
                ? " in its channel " + duplicate.last().message().messageGroup()
                        + ", within the deduplication window of "
                        + FailureTexts.duration(in.queue().settings().deduplicationWindow())
                : "";
    }

    /** The batching window in which the message may be waiting; empty if its latest delivery has had an outcome. */
    private Optional<Duration> batchingWindow(MessageCopy copy) {
        MessageEvent failure = copy.failure();
        boolean hasFailed = failure != null && failure.attempts() == copy.last().attempts();
        return copy.receives() > 0 && copy.isInFlight(now(copy)) && !hasFailed
                ? mappingInspector.batchingWindow(copy.source())
                : Optional.empty();
    }

    private boolean isHidden(MessageCopy copy) {
        return copy.last().visibleAt() > now(copy);
    }

    private long now(MessageCopy copy) {
        return clocks.now(copy.source().account());
    }
}
