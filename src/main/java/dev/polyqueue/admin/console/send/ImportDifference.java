package dev.polyqueue.admin.console.send;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A way in which the imported messages differ from the file's, besides their IDs and send times. */
enum ImportDifference {
    @JsonProperty("repeated")
    REPEATED("Left out as a repeat of an earlier message in the file"),
    @JsonProperty("receiveCount")
    RECEIVE_COUNT("Receive count reset"),
    @JsonProperty("deadLetterSource")
    DEAD_LETTER_SOURCE("Dead letter's source dropped, so it cannot be redriven"),
    /** The queue's API lacks the type, or the value does not suit it. */
    @JsonProperty("attributeType")
    ATTRIBUTE_TYPE("Attribute stored as text, or as the closest type that this queue has"),
    @JsonProperty("traceContext")
    TRACE_CONTEXT("Trace context dropped"),
    @JsonProperty("delayShortened")
    DELAY_SHORTENED("Delay shortened to the maximum"),
    @JsonProperty("bodyNotDecoded")
    BODY_NOT_DECODED("Body not decoded, because it is not Base64-encoded text"),
    @JsonProperty("emptyAttribute")
    EMPTY_ATTRIBUTE("Empty attribute dropped, because this queue allows none"),
    @JsonProperty("attributeRenamed")
    ATTRIBUTE_RENAMED("Attribute renamed, because this queue does not allow its name"),
    @JsonProperty("groupRenamed")
    GROUP_RENAMED("Message group or channel renamed, because this queue does not allow its name");

    private final String text;

    ImportDifference(String text) {
        this.text = text;
    }

    String text() {
        return text;
    }
}
