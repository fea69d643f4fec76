package dev.polyqueue.engine.topic;

/**
 * The most pushes to external endpoints that one server may have in progress. Both limits are at least 1.
 *
 * @param total across all endpoints
 * @param perEndpoint to a single endpoint
 */
public record PushLimits(int total, int perEndpoint) {

    public static final PushLimits DEFAULT = new PushLimits(256, 16);

    public PushLimits {
        if (total < 1 || perEndpoint < 1) {
            throw new IllegalArgumentException("limits of pushes must be at least 1");
        }
    }
}
