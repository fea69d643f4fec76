package dev.polyqueue.api.oci.queue;

import dev.polyqueue.api.oci.validation.Identifier;
import jakarta.validation.constraints.NotNull;

/** The body of ChangeQueueCompartment. */
record ChangeQueueCompartmentDetails(@NotNull @Identifier String compartmentId) {}
