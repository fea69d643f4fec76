package dev.polyqueue.admin.console.topic;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A topic in a list.
 *
 * @param waiting how many messages have not yet been delivered to every subscription
 * @param unmatched how many messages were skipped by all of the topic's subscriptions, on this server since it started
 * @param failing the labels of the subscriptions whose latest push from this server failed, unless their queue
 *     has been created or changed since
 * @param failedSecondsAgo how long ago the latest of these pushes failed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TopicView(
        String api,
        String account,
        String region,
        String name,
        int subscriptions,
        long waiting,
        long unmatched,
        List<String> failing,
        @Nullable Long failedSecondsAgo) {}
