package dev.polyqueue.resilience;

import dev.polyqueue.api.mns.conformance.Mns;
import dev.polyqueue.api.oci.conformance.Oci;
import dev.polyqueue.testing.TestDatabase;
import dev.polyqueue.testing.TestServer;
import software.amazon.awssdk.services.sqs.SqsClient;

/** A server in the test's process, with the official SDKs of all three APIs. */
record Node(TestServer server, SqsClient sqs, Oci oci, Mns mns, AdminClient admin) implements AutoCloseable {

    /** For tests that halt a transaction, which must then wait however busy the machine is. */
    static final String[] NO_TIMEOUTS = {
        "polyqueue.database.timeout=1h",
        "polyqueue.database.idle-transaction-timeout=1h",
        "polyqueue.database.lock-timeout=1h"
    };

    static Node start(TestDatabase database, String... properties) {
        return of(TestServer.on(database, properties));
    }

    /** Call {@link #closeClients} instead of {@link #close} if the server is shared. */
    static Node of(TestServer server) {
        return new Node(
                server, Clients.sqs(server.url()), Oci.on(server), Mns.on(server), new AdminClient(server.url()));
    }

    /** @param suffix {@link SqsQueue#STANDARD} or {@link SqsQueue#FIFO} */
    SqsQueue createQueue(String suffix) {
        return SqsQueue.create(sqs, suffix);
    }

    @Override
    public void close() {
        closeClients();
        server.close();
    }

    void closeClients() {
        sqs.close();
        oci.admin().close();
        oci.data().close();
        mns.client().close();
    }
}
