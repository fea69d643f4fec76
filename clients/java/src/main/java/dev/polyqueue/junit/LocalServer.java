package dev.polyqueue.junit;

import java.net.URI;

/** A server that was leased or started for the tests of this JVM. */
interface LocalServer {

    URI url();

    /** Ends the lease and waits for that. A server that is not kept stops with it. */
    void stop();
}
