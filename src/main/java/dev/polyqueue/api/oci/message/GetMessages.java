package dev.polyqueue.api.oci.message;

import java.util.List;

/** The result of GetMessages. */
record GetMessages(List<GetMessage> messages) {}
