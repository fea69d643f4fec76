package dev.polyqueue.engine.queue;

/**
 * The cloud that a queue, topic, account or key belongs to. Resources of different providers are isolated from each
 * other. Requests reach them through one of the provider's {@link Api}s.
 */
public enum Provider {
    AWS,
    OCI,
    ALIBABA;

    /** The API that serves this provider's queues. Users know the queues by its name. */
    public Api queueApi() {
        return switch (this) {
            case AWS -> Api.SQS;
            case OCI -> Api.OCI;
            case ALIBABA -> Api.MNS;
        };
    }

    /** The API that serves this provider's topics. Only AWS has a separate one. */
    public Api topicApi() {
        return this == AWS ? Api.SNS : queueApi();
    }

    /** Whether a receive from a FIFO queue gets only the first message of each message group. */
    public boolean receivesOnePerMessageGroup() {
        return this == ALIBABA;
    }

    /** Whether a new delay of a FIFO queue also applies to the messages that were sent before. */
    boolean delaysFifoRetroactively() {
        return this == AWS;
    }
}
