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
     * finish its messages, and counts again. It fails if any are still {@linkplain #allowPending unfinished} after
     * {@link #settle}.
     */
    public Requests exactly(int count) {
        return with("exactly", count);
    }

    /** How long {@link #exactly} waits for the application to finish its messages. The default is 3 seconds. */
    public Requests settle(Duration timeout) {
        return with("settle", timeout);
    }

    /**
     * Lets {@link #exactly} and {@code expectNone} pass although messages are unfinished, or nobody polls. A message is
     * unfinished if it was received and not deleted, awaits a push or its retry, or is visible or delayed in a queue or
     * consumer group that has been polled or has a trigger.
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
