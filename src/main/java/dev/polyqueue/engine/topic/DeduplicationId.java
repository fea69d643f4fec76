package dev.polyqueue.engine.topic;

/**
 * The key by which a FIFO topic detects duplicates.
 *
 * @param scope the message group if the topic deduplicates per group, otherwise empty
 */
public record DeduplicationId(String scope, String id) {

    public static DeduplicationId of(Topic topic, String messageGroup, String id) {
        boolean byGroup = topic.definition().deduplicationScope() == Topic.DeduplicationScope.MESSAGE_GROUP;
        return new DeduplicationId(byGroup ? messageGroup : "", id);
    }
}
