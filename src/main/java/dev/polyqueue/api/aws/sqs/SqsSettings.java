package dev.polyqueue.api.aws.sqs;

import jakarta.validation.constraints.Min;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings {@code polyqueue.sqs.*}. Those shared with SNS are in {@link dev.polyqueue.api.aws.AwsSettings}.
 *
 * @param urlStyle the format of queue URLs. {@code path}: {@code http://host/<account>/<name>}; {@code domain}: {@code
 *     http://sqs.<region>.host/<account>/<name>}; {@code region}: {@code http://host/queue/<region>/<account>/<name>}.
 *     Requests may use any of them
 * @param inFlightLimit the approximate maximum number of messages in flight per queue. Above it, a short poll of a
 *     standard queue fails with {@code OverLimit}, and any other receive returns no messages
 * @param strict whether to reject, as SQS does, a second purge within a minute and the re-creation of a queue that was
 *     just deleted. A server knows only about purges and deletions that it handled itself since it started
 * @param autoCreateQueues whether to create a queue when a request first names it, as ElasticMQ can. With keys, only
 *     for callers that may use {@code CreateQueue}
 */
@ConfigurationProperties(prefix = "polyqueue.sqs", ignoreUnknownFields = false)
public record SqsSettings(
        @DefaultValue("path") UrlStyle urlStyle,

        @DefaultValue("120000") @Min(value = 1, message = "must be at least {value}")
        int inFlightLimit,

        @DefaultValue("false") boolean strict,
        @DefaultValue("false") boolean autoCreateQueues) {}
