package dev.polyqueue.junit;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/**
 * Selects requests for {@link Polyqueue#expect(Requests)}, {@link Polyqueue#expectNone(Requests)} and
 * {@link Polyqueue#requests(Requests)}, such as {@code request("DeleteMessage").queue("orders").failed()}. Immutable.
 */
public final class Requests {

    private final Map<String, Object> parameters;

    private Requests(Map<String, Object> parameters) {
        this.parameters = parameters;
    }

    /** All requests to the account. */
    public static Requests anyRequest() {
        return new Requests(Map.of());
    }

    /** Requests for an action or its batch form. The action has the same name as in its API. */
    public static Requests request(String action) {
        return anyRequest().with("action", action);
    }

    /** The request concerns this queue. */
    public Requests queue(String name) {
        return with("queue", name);
    }

    /** The request concerns the OCI consumer group with this display name or OCID. */
    public Requests consumerGroup(String name) {
        return with("consumerGroup", name);
    }

    /** The request concerns this topic. */
    public Requests topic(String name) {
        return with("topic", name);
    }

    /** The request succeeded. */
    public Requests succeeded() {
        return with("outcome", "succeeded");
    }

    /** The request failed, or some of its batch entries did. */
    public Requests failed() {
        return with("outcome", "failed");
    }

    /** The request failed with this API error code. */
    public Requests failedWith(String error) {
        return failed().with("error", error);
    }

    /** The connection was closed without a response. */
    public Requests dropped() {
        return with("outcome", "dropped");
    }

    /** The request was hit by this fault. */
    public Requests hitBy(Fault fault) {
        return with("fault", fault.id());
    }

    /** For {@code expect}: this many requests or more. The default is 1. */
    public Requests atLeast(int count) {
        return with("atLeast", count);
    }

    /**
     * For {@code expect}: exactly this many requests. Once that many are seen, the check waits for the application to
     * become idle, for at most {@link #settle}, and counts again.
     */
    public Requests exactly(int count) {
        return with("exactly", count);
    }

    /** How long {@link #exactly} waits for the application to become idle. The default is 3 seconds. */
    public Requests settle(Duration timeout) {
        return with("settle", timeout);
    }

    /**
     * For {@code expectNone}: the application need not have finished its messages, as in a test of a producer. See
     * {@link Polyqueue#expectNone(Events)}.
     */
    public Requests allowPending() {
        return with("allowPending", true);
    }

    private Requests with(String name, Object value) {
        return new Requests(TestTools.with(parameters, name, Objects.requireNonNull(value, name)));
    }

    Map<String, Object> parameters() {
        return parameters;
    }

    @Override
    public String toString() {
        return parameters.toString();
    }
}
