package dev.polyqueue.engine.message.archive;

/** Identifies a message within an archive. */
public record ArchiveKey(long finishedAt, long id) {}
