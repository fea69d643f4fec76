package dev.polyqueue.junit;

import java.time.Duration;
import java.util.Map;

/** A fault that was {@linkplain Polyqueue#inject injected}. */
public final class Fault {

    private final TestTools tools;
    private final String id;

    Fault(TestTools tools, String id) {
        this.tools = tools;
        this.id = id;
    }

    /** What {@link ApiRequest#fault} calls it. */
    public String id() {
        return id;
    }

    /**
     * Waits until the fault has hit a request and that request has been answered.
     *
     * @throws AssertionError if it has not within the default timeout
     */
    public void awaitHit() {
        awaitHits(1);
    }

    /** The same as {@link #awaitHit}, for several requests. */
    public void awaitHits(int hits) {
        tools.get("faults/" + id, Map.of("hits", hits, "wait", TestSettings.timeout()));
    }

    /** The same as {@link #awaitHits(int)}, with another timeout. */
    public void awaitHits(int hits, Duration timeout) {
        tools.get("faults/" + id, Map.of("hits", hits, "wait", timeout));
    }

    /** Ends the fault. */
    public void remove() {
        tools.send("DELETE", "faults/" + id, Map.of(), Map.of());
    }
}
