package dev.polyqueue.admin.console.send;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A way in which an imported message differs from the exported one, besides its ID and send time. */
enum ImportDifference {
    /** It had been received, and now starts visible with a count of 0. */
    @JsonProperty("receiveCount")
    RECEIVE_COUNT,
    /** It was a dead letter, and can no longer be redriven. */
    @JsonProperty("deadLetterSource")
    DEAD_LETTER_SOURCE,
    /** The queue's API lacks the type of one of its attributes, or a value does not suit its type. */
    @JsonProperty("attributeType")
    ATTRIBUTE_TYPE,
    /** The queue's API cannot store its trace context. */
    @JsonProperty("traceContext")
    TRACE_CONTEXT,
    /** Its delay was cut to the API's maximum. */
    @JsonProperty("delayShortened")
    DELAY_SHORTENED,
    /** It comes from MNS, but its body is not Base64-encoded text, so it was not decoded. */
    @JsonProperty("bodyNotDecoded")
    BODY_NOT_DECODED,
    /** It lost an attribute without a value, which the queue's API does not allow. */
    @JsonProperty("emptyAttribute")
    EMPTY_ATTRIBUTE,
    /** The queue's API does not allow the name of one of its attributes. */
    @JsonProperty("attributeRenamed")
    ATTRIBUTE_RENAMED,
    /** The FIFO queue's API does not allow the name of its message group or channel. */
    @JsonProperty("groupRenamed")
    GROUP_RENAMED
}
