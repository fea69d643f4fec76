package dev.polyqueue.admin.console.function;

import java.time.Instant;

/**
 * A failure of an event source mapping: the function was not reached, or messages have failed.
 *
 * @param reason may quote the endpoint, so it must be shown as plain text
 * @param time on the account's clock
 * @param recovered whether a whole batch has succeeded since
 */
record FailureView(String reason, Instant time, boolean recovered) {}
