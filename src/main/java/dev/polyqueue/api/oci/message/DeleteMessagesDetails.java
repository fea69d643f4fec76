package dev.polyqueue.api.oci.message;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;

/** The body of DeleteMessages. */
record DeleteMessagesDetails(
        @NotNull @Size(min = 1, max = 20) List<@Valid DeleteMessagesDetailsEntry> entries) {}
