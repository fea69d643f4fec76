package dev.polyqueue.junit;

import java.net.URI;

/** A server that was started for the tests of this JVM. */
interface LocalServer {

    URI url();

    /** Returns when the server has ended. */
    void stop();
}
