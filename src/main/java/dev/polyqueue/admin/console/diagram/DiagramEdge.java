package dev.polyqueue.admin.console.diagram;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.admin.console.function.MappingView;
import dev.polyqueue.api.aws.sqs.queue.Forwarding;
import org.jspecify.annotations.Nullable;

/**
 * An arrow in the diagram, along which messages flow.
 *
 * @param filter a subscription's filter policy or tag, or the filter of a consumer group or event source mapping;
 *     absent if all messages pass
 * @param maxReceiveCount the number of receives after which a message is dead-lettered
 * @param failure why the latest push or invocation from this server failed, or why the target receives nothing;
 *     otherwise absent
 * @param failedSecondsAgo how long ago that push or invocation failed; absent if {@code failure} describes the present
 * @param enabled whether an event source mapping polls its queue; absent for other edges
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record DiagramEdge(
        String from,
        String to,
        Kind kind,
        @Nullable String filter,
        @Nullable Integer maxReceiveCount,
        @Nullable String failure,
        @Nullable Long failedSecondsAgo,
        @Nullable Boolean enabled) {

    enum Kind {
        @JsonProperty("subscription")
        SUBSCRIPTION,
        @JsonProperty("mapping")
        MAPPING,
        @JsonProperty("consumerGroup")
        CONSUMER_GROUP,
        @JsonProperty("deadLetters")
        DEAD_LETTERS,
        @JsonProperty("copyTo")
        COPY_TO,
        @JsonProperty("moveTo")
        MOVE_TO
    }

    /** @param secondsAgo null if the reason describes the present */
    DiagramEdge withFailure(String reason, @Nullable Long secondsAgo) {
        return new DiagramEdge(from, to, kind, filter, maxReceiveCount, reason, secondsAgo, enabled);
    }

    static DiagramEdge subscription(String from, String to, @Nullable String filter, @Nullable String note) {
        return new DiagramEdge(from, to, Kind.SUBSCRIPTION, filter, null, note, null, null);
    }

    static DiagramEdge mapping(String from, String to, MappingView mapping) {
        String filter = mapping.filters().isEmpty() ? null : String.join(" or ", mapping.filters());
        return new DiagramEdge(from, to, Kind.MAPPING, filter, null, mapping.note(), null, mapping.enabled());
    }

    static DiagramEdge consumerGroup(String from, String to, @Nullable String filter) {
        return new DiagramEdge(from, to, Kind.CONSUMER_GROUP, filter, null, null, null, null);
    }

    static DiagramEdge deadLetters(String from, String to, @Nullable Integer maxReceiveCount) {
        return new DiagramEdge(from, to, Kind.DEAD_LETTERS, null, maxReceiveCount, null, null, null);
    }

    static DiagramEdge forwarding(String from, String to, Forwarding forwarding) {
        return new DiagramEdge(
                from, to, forwarding == Forwarding.COPY_TO ? Kind.COPY_TO : Kind.MOVE_TO, null, null, null, null, null);
    }
}
