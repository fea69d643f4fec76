package dev.polyqueue.api.oci.message;

import java.util.List;

/** The result of PutMessages, in the order of the request. */
record PutMessages(List<PutMessage> messages) {}
