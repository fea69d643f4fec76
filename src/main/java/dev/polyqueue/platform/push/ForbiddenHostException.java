package dev.polyqueue.platform.push;

import java.net.UnknownHostException;

/** Thrown when resolving a host that is not on the allow-list. */
final class ForbiddenHostException extends UnknownHostException {

    ForbiddenHostException(String host) {
        super("the host " + host + " is not allowed. To allow it, add it to POLYQUEUE_PUSH_HOSTS");
    }
}
