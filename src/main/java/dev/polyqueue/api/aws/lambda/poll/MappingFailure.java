package dev.polyqueue.api.aws.lambda.poll;

/**
 * A failure of a mapping: the function was not reached, or messages have failed.
 *
 * @param time epoch milliseconds of the account's clock
 * @param recovered whether a whole batch has succeeded since
 */
public record MappingFailure(String reason, long time, boolean recovered) {}
