package dev.polyqueue.admin.console.topic;

import dev.polyqueue.engine.topic.Topic.TopicKey;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;

/**
 * The topic that a request names. Spring binds it from the path and the query.
 *
 * @param topic the topic name
 * @param api the topic's API. Default: {@code SNS}, or else the one that has the topic
 * @param account an account, or {@code default}. Default: the API's default
 * @param region default: the API's default, or else the one that has the topic
 */
@ParameterObject
record TopicReference(
        String topic,
        @Nullable TopicApi api,
        @Nullable String account,
        @Nullable String region) {

    String accountOrDefault() {
        return account == null || account.isEmpty() ? "default" : account;
    }

    /** Whether a topic has the name, the API and the region, whatever its account. */
    boolean matches(TopicKey key) {
        return key.name().equals(topic)
                && (api == null || api.provider() == key.provider())
                && (region == null || region.equals(key.region()));
    }

    /** The end of a URL that names exactly this topic. */
    static String address(TopicKey key) {
        return "%s?api=%s&account=%s&region=%s"
                .formatted(key.name(), key.provider().topicApi(), key.account(), key.region());
    }
}
