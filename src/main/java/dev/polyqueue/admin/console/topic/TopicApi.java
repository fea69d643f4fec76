package dev.polyqueue.admin.console.topic;

import dev.polyqueue.engine.queue.Provider;

/** The values of the parameter {@code api} in requests about topics. */
enum TopicApi {
    SNS(Provider.AWS),
    MNS(Provider.ALIBABA);

    private final Provider provider;

    TopicApi(Provider provider) {
        this.provider = provider;
    }

    Provider provider() {
        return provider;
    }
}
