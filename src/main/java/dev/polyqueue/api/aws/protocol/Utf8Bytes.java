package dev.polyqueue.api.aws.protocol;

/** Text in a result that is stored in UTF-8, and so is written without being decoded. */
public record Utf8Bytes(byte[] bytes) {}
