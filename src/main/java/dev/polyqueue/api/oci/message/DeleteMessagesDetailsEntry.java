package dev.polyqueue.api.oci.message;

import jakarta.validation.constraints.NotNull;

/** A message to delete. */
record DeleteMessagesDetailsEntry(@NotNull String receipt) {}
