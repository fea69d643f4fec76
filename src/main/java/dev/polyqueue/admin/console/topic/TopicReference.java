package dev.polyqueue.admin.console.topic;

import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;

/**
 * The topic that a request names. Spring binds it from the path and the query.
 *
 * @param topic the topic name
 * @param api {@code SNS}, the default, or {@code MNS}
 * @param account an account, or {@code default}. Default: the API's default
 * @param region default: the API's default
 */
@ParameterObject
record TopicReference(
        String topic,
        @Nullable TopicApi api,
        @Nullable String account,
        @Nullable String region) {}
