package dev.polyqueue.admin.console.server;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** @param address absent if unknown */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ServerInstance(@Nullable String address, Instant since) {}
