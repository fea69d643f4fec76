package dev.polyqueue.faults;

import dev.polyqueue.faults.Operation.Delete;
import dev.polyqueue.faults.Operation.Delivery;
import dev.polyqueue.faults.Operation.Send;
import dev.polyqueue.faults.Operation.VisibilityChange;
import dev.polyqueue.faults.Request.Action;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes a history of one queue by hand, or of several that are subscribed to a topic. Times are in seconds. Receive
 * counts grow in the order of the calls. FIFO messages are of one message group, and their sequence numbers are in the
 * order of their first letters.
 */
final class Script {

    private final History history;
    private final Queue queue;
    private final Map<String, Integer> receiveCounts = new HashMap<>();
    private final Map<Delivery, Integer> renewals = new HashMap<>();
    private boolean renewsHandles = true;
    private String idPrefix = "";

    Script(QueueType type) {
        this(new History(), new Queue("queue", type));
    }

    private Script(History history, Queue queue) {
        this.history = history;
        this.queue = queue;
    }

    /** A script for a second queue in the same history. */
    Script otherQueue() {
        return new Script(history, new Queue("other", queue.type()));
    }

    /** Publishes to a topic that this queue and the other one are subscribed to. */
    void publish(double start, double end, Outcome outcome, String message, Script other) {
        Request request = request(Action.SEND, start, end, 1, outcome);
        history.add(
                request,
                List.of(
                        new Send(request, queue, message, outcome, 0, null, null),
                        new Send(request, other.queue, message, outcome, 0, null, null)));
    }

    /** Later receives get a second copy of each message, which has another ID. */
    void receiveOtherCopies() {
        idPrefix = "copy-of-";
    }

    void send(double start, double end, Outcome outcome, String... messages) {
        Request request = request(Action.SEND, start, end, messages.length, outcome);
        List<Send> sends = new ArrayList<>();
        for (String message : messages) {
            BigInteger sequenceNumber = outcome == Outcome.ACKNOWLEDGED ? sequenceNumber(message) : null;
            sends.add(new Send(request, queue, message, outcome, sends.size(), messageGroup(), sequenceNumber));
        }
        history.add(request, sends);
    }

    void sendWithSequenceNumber(double start, double end, String message, long sequenceNumber) {
        Request request = request(Action.SEND, start, end, 1, Outcome.ACKNOWLEDGED);
        BigInteger number = BigInteger.valueOf(sequenceNumber);
        history.add(
                request, List.of(new Send(request, queue, message, Outcome.ACKNOWLEDGED, 0, messageGroup(), number)));
    }

    Delivery receive(double start, double end, int visibilitySeconds, String message) {
        return receiveBatch(start, end, visibilitySeconds, message).get(0);
    }

    List<Delivery> receiveBatch(double start, double end, int visibilitySeconds, String... messages) {
        Request request = request(Action.RECEIVE, start, end, messages.length, Outcome.ACKNOWLEDGED);
        List<Delivery> deliveries = new ArrayList<>();
        for (String message : messages) {
            int count = receiveCounts.merge(message, 1, Integer::sum);
            Duration timeout = Duration.ofSeconds(visibilitySeconds);
            deliveries.add(new Delivery(
                    request, message, deliveries.size(), count, timeout, sequenceNumber(message), idPrefix + message));
        }
        history.add(request, deliveries);
        return deliveries;
    }

    void receiveWithoutAnswer(double start, double end) {
        history.add(request(Action.RECEIVE, start, end, 0, Outcome.UNKNOWN), List.of());
    }

    void setReceiveCount(String message, int count) {
        receiveCounts.put(message, count);
    }

    void delete(double start, double end, Outcome outcome, Delivery handle) {
        Request request = request(Action.DELETE, start, end, 1, outcome);
        history.add(request, List.of(new Delete(request, handle, text(handle), outcome)));
    }

    void change(double start, double end, Outcome outcome, Delivery handle, int visibilitySeconds) {
        Request request = request(Action.CHANGE_VISIBILITY, start, end, 1, outcome);
        Duration timeout = Duration.ofSeconds(visibilitySeconds);
        history.add(request, List.of(new VisibilityChange(request, handle, text(handle), timeout, outcome)));
        if (outcome == Outcome.ACKNOWLEDGED && renewsHandles) {
            renewals.merge(handle, 1, Integer::sum);
        }
    }

    /** From now on, the client ignores the new handles that changes of visibility return. */
    void keepHandles() {
        renewsHandles = false;
    }

    private String text(Delivery handle) {
        return handle.request().id() + "-" + renewals.getOrDefault(handle, 0);
    }

    /** Receives and deletes the messages, one after the other, each within a second. */
    void consume(double start, String... messages) {
        for (int i = 0; i < messages.length; i++) {
            double at = start + i;
            delete(at + 0.2, at + 0.3, Outcome.ACKNOWLEDGED, receive(at, at + 0.1, 10, messages[i]));
        }
    }

    /** All requests go to server 1. */
    void fault(double healed, double observedUntil, Integer... running) {
        history.add(new Injection(Fault.PAUSE, Set.of(1), 0, nanos(healed), Set.of(running), nanos(observedUntil)));
    }

    History history() {
        return history;
    }

    /** @param archives for each message's name, the archive of each of its copies */
    List<Rule> brokenRules(Map<String, List<String>> archives) {
        return new Checker(history, List.of(queue))
                .wronglyArchived(archives).stream().map(Violation::rule).toList();
    }

    List<Rule> brokenRules() {
        return new Checker(history, List.of(queue))
                .violations().stream().map(Violation::rule).distinct().toList();
    }

    private Request request(Action action, double start, double end, int messages, Outcome outcome) {
        String error = outcome == Outcome.UNKNOWN ? "timeout" : null;
        return new Request(history.nextRequestId(), 1, queue, action, nanos(start), nanos(end), messages, error);
    }

    private @Nullable String messageGroup() {
        return queue.type().isFifo() ? "message-group" : null;
    }

    private @Nullable BigInteger sequenceNumber(String message) {
        return queue.type().isFifo() ? BigInteger.valueOf(message.charAt(0)) : null;
    }

    private static long nanos(double seconds) {
        return Math.round(seconds * 1e9);
    }
}
