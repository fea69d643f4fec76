package dev.polyqueue.junit;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Events that have happened. Each method says more about them, and waits until there are such events, until the time given first
 * is over. So every line does what it says, whether more follows or not:
 *
 * <pre>{@code
 * test.await("orders").deleted(2, SECONDS);                       // any message is deleted within 2 s
 * test.await("orders").deleted(2, SECONDS).body("$.id", "42");    // this one is, whatever else is deleted before
 * }</pre>
 */
public final class Awaited {

    private static final Pattern PATH = Pattern.compile("\\$(\\.[^.\\[\\]]+|\\[[0-9]+])+");

    private final PolyqueueTest test;
    private final Map<String, String> parameters;
    private final long deadline;
    private final List<MessageEvent> events;

    private Awaited(PolyqueueTest test, Map<String, String> parameters, long deadline) {
        this.test = test;
        this.parameters = parameters;
        this.deadline = deadline;
        // at least 1 ms, because a wait of 0 expects nothing
        long millis = Math.max(0, deadline - System.nanoTime()) / 1_000_000 + 1;
        parameters.put("wait", millis + "ms");
        this.events = test.findEvents(parameters);
    }

    static Awaited of(PolyqueueTest test, String queue, String type, Duration timeout) {
        return new Awaited(
                test, new HashMap<>(Map.of("queue", queue, "type", type)), System.nanoTime() + timeout.toNanos());
    }

    /** The message has this body. */
    public Awaited body(String text) {
        return with("body", text);
    }

    /**
     * The body of the message is JSON with this value.
     *
     * @param path such as {@code $.id} or {@code $.customer.emails[0]}
     * @param value text, a number, a boolean, or any JSON
     */
    public Awaited body(String path, Object value) {
        if (!PATH.matcher(path).matches()) {
            throw new IllegalArgumentException("The path must be such as $.id or $.customer.emails[0], not " + path);
        }
        return with("body." + path.substring(2).replace("[", ".").replace("]", ""), value.toString());
    }

    /** The body of the message contains this text. */
    public Awaited bodyContains(String text) {
        return with("bodyContains", text);
    }

    /** The message has this attribute. */
    public Awaited attribute(String name, String value) {
        return with("attribute." + name, value);
    }

    /** The message has this ID. */
    public Awaited messageId(String id) {
        return with("messageId", id);
    }

    /** The message is in this message group. */
    public Awaited messageGroup(String group) {
        return with("messageGroup", group);
    }

    /** There are as many of these events, or more. */
    public Awaited count(int events) {
        return with("count", Integer.toString(events));
    }

    /** The events, the oldest first. */
    public List<MessageEvent> events() {
        return events;
    }

    private Awaited with(String parameter, String value) {
        Map<String, String> more = new HashMap<>(parameters);
        more.put(parameter, value);
        return new Awaited(test, more, deadline);
    }
}
