package dev.polyqueue.api.aws.protocol;

/** Result text that is already in UTF-8, so it can be written without decoding. */
public record Utf8Bytes(byte[] bytes) {}
