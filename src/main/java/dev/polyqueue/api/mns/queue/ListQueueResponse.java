package dev.polyqueue.api.mns.queue;

import dev.polyqueue.api.mns.xml.XmlRoot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of queues.
 *
 * @param queue sorted by name
 * @param nextMarker the value for {@code x-mns-marker} in the next request; absent on the last page
 */
@XmlRoot("Queues")
record ListQueueResponse(List<ListedQueue> queue, @Nullable String nextMarker) {}
