package dev.polyqueue.junit;

import java.util.HashMap;
import java.util.Map;

/**
 * A fault that begins when {@link #times} or {@link #probability} is called, and ends after a minute at the latest. If neither
 * is called, the test fails at its end.
 */
public final class Fault {

    private final PolyqueueTest test;
    private final Map<String, Object> settings;

    Fault(PolyqueueTest test, String action, Map<String, Object> effect) {
        this.test = test;
        this.settings = new HashMap<>(effect);
        settings.put("action", action);
    }

    /** Restricts the fault to one queue. */
    public Fault queue(String name) {
        settings.put("queue", name);
        return this;
    }

    /** Answers with this error of the API, such as {@code RequestThrottled}. */
    public Fault error(String code) {
        settings.put("error", code);
        return this;
    }

    /** Applies the fault to the next requests. */
    public void times(int requests) {
        settings.put("times", requests);
        test.apply(this, settings);
    }

    /**
     * Applies the fault by chance.
     *
     * @param probability from 0 to 1
     * @param seed the same seed selects the same requests again
     */
    public void probability(double probability, long seed) {
        settings.put("probability", probability);
        settings.put("seed", seed);
        test.apply(this, settings);
    }
}
