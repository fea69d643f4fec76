package dev.polyqueue.admin.console.function;

import java.time.Instant;

/**
 * An event source mapping failure: the function could not be reached, or it failed to process messages.
 *
 * @param reason can quote the endpoint's response, so display it only as plain text
 * @param time the time on the account's clock
 * @param recovered whether a whole batch has succeeded since the failure
 */
public record FailureView(String reason, Instant time, boolean recovered) {}
