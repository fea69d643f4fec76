package dev.polyqueue.engine.applied;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The record of a queue file that a server has applied.
 *
 * @param name null if the file has none
 * @param content text that the engine does not interpret
 */
public record AppliedFile(UUID id, @Nullable String name, String path, String content) {}
