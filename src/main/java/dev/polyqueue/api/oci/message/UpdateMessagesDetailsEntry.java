package dev.polyqueue.api.oci.message;

import jakarta.validation.constraints.NotNull;

/**
 * A new visibility timeout. One that is out of range fails only this entry, not the request.
 *
 * @param visibilityInSeconds from now; 0 to 43200
 */
record UpdateMessagesDetailsEntry(
        @NotNull String receipt, @NotNull Integer visibilityInSeconds) {}
