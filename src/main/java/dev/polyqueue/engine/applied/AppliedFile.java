package dev.polyqueue.engine.applied;

import java.util.UUID;

/**
 * The record of a queue file that a server has applied.
 *
 * @param content text that the engine does not interpret
 */
public record AppliedFile(UUID id, String path, String content) {}
