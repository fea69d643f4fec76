package dev.polyqueue.admin.console.topic;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A topic with its subscriptions.
 *
 * @param contentBasedDeduplication whether a message without a deduplication ID gets one from its body
 * @param now the time on the account's clock
 * @param maximumMessageSize in bytes
 * @param unmatched how many messages were skipped by all of the topic's subscriptions, on this server since it started
 */
record TopicDetails(
        String api,
        String account,
        String region,
        String name,
        String arn,
        boolean fifo,
        boolean contentBasedDeduplication,
        Instant now,
        Instant created,
        int maximumMessageSize,
        Map<String, String> tags,
        long unmatched,
        List<SubscriptionView> subscriptions) {}
