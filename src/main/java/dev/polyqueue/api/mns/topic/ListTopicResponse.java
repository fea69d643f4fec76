package dev.polyqueue.api.mns.topic;

import dev.polyqueue.api.mns.xml.XmlRoot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of topics.
 *
 * @param topic sorted by name
 * @param nextMarker the value for {@code x-mns-marker} in the next request; absent on the last page
 */
@XmlRoot("Topics")
record ListTopicResponse(List<ListedTopic> topic, @Nullable String nextMarker) {}
