package dev.polyqueue.bench;

import java.io.IOException;
import java.net.URI;

/** Posts the messages of an SQS queue to a function as Lambda's events, and then deletes them. */
interface Poller {

    int BATCH_SIZE = 10;

    /** How many invocations may run at once. */
    int CONCURRENCY = 5;

    interface Start {
        Poller on(Client client, Api.Queue queue, URI function) throws IOException;
    }

    /** Ends the polling, once the function has got every message. */
    void stop();
}
