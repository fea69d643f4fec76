package dev.polyqueue.admin.console.send;

import org.jspecify.annotations.Nullable;

/** The parameters of {@link TransferController#importMessages}. */
record ImportOptions(@Nullable String group, @Nullable String messageGroup, boolean convertBodies) {}
