package dev.polyqueue.api.mns.push;

/** The format in which subscribers receive a message (contract section 4.4). */
public enum NotifyContentFormat {
    XML("text/xml;charset=utf-8"),
    JSON("application/json;charset=utf-8"),

    /** The message body alone, without an envelope. */
    SIMPLIFIED("text/plain;charset=utf-8");

    private final String contentType;

    NotifyContentFormat(String contentType) {
        this.contentType = contentType;
    }

    /** The {@code Content-Type} of posted messages. */
    public String contentType() {
        return contentType;
    }
}
