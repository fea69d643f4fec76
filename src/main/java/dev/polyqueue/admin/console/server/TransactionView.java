package dev.polyqueue.admin.console.server;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** @param process the backend's process ID; absent for a prepared transaction */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TransactionView(@Nullable Integer process, String owner, String client, long seconds) {}
