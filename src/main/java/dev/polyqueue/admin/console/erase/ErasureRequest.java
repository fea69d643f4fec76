package dev.polyqueue.admin.console.erase;

import jakarta.validation.constraints.NotNull;
import java.util.Map;

/**
 * The messages to erase.
 *
 * @param filter the filters of {@code searchAllQueues}, by their names. At least one must be a condition other than a
 *     period or a state, and no value may be empty
 */
record ErasureRequest(@NotNull Map<String, @NotNull String> filter) {}
