package dev.polyqueue.junit;

import java.net.URI;

/** A server that was leased or started for the tests of this JVM. */
interface LocalServer {

    URI url();

    /** Returns when the lease has ended, and with it a server that is not kept. */
    void stop();
}
