package dev.polyqueue.api.mns.management;

/** The result of an action that returns nothing. */
record Acknowledgement(int code, boolean success) {

    static final Acknowledgement OK = new Acknowledgement(200, true);

    /** For {@code Subscribe}, whose result the SDKs read as a string. */
    static final String OK_AS_TEXT = "{\"Code\":200,\"Success\":true}";
}
