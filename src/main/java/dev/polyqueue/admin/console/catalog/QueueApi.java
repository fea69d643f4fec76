package dev.polyqueue.admin.console.catalog;

import dev.polyqueue.engine.queue.Provider;

/** The values of the parameter {@code api} in requests about queues. */
public enum QueueApi {
    SQS(Provider.AWS),
    OCI(Provider.OCI),
    MNS(Provider.ALIBABA);

    private final Provider provider;

    QueueApi(Provider provider) {
        this.provider = provider;
    }

    public Provider provider() {
        return provider;
    }
}
