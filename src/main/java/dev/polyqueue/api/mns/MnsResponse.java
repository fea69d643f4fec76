package dev.polyqueue.api.mns;

import org.jspecify.annotations.Nullable;

/**
 * The answer of an operation.
 *
 * @param location URL of the created resource, or null
 * @param body the document, or null for none
 * @param undelivered called if the client disconnected before it received the answer; null if that does not matter
 */
record MnsResponse(
        int status,
        @Nullable String location,
        @Nullable XmlWriter body,
        @Nullable Runnable undelivered) {

    /** 200 with a document. */
    static MnsResponse ok(XmlWriter body) {
        return new MnsResponse(200, null, body, null);
    }

    /** Another status with a document. */
    static MnsResponse of(int status, XmlWriter body) {
        return new MnsResponse(status, null, body, null);
    }

    /** The URL of a resource, with 201 if it is new or 204 if it existed with the same attributes. */
    static MnsResponse created(boolean isNew, String location) {
        return new MnsResponse(isNew ? 201 : 204, location, null, null);
    }

    static MnsResponse noContent() {
        return new MnsResponse(204, null, null, null);
    }
}
