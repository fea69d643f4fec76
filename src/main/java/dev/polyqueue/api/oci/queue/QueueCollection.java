package dev.polyqueue.api.oci.queue;

import java.util.List;

/** The body of ListQueues. */
record QueueCollection(List<QueueSummary> items) {}
