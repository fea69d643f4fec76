package dev.polyqueue.api.aws.sns.topic;

import dev.polyqueue.api.aws.TagRules;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The rules for the tags of topics: contract section 2.3. */
public final class TopicTags {

    private TopicTags() {}

    /** @throws AwsException if a key occurs twice */
    static Map<String, String> toMap(List<Tag> tags) {
        Map<String, String> byKey = new HashMap<>();
        for (Tag tag : tags) {
            if (byKey.put(tag.key(), tag.value()) != null) {
                throw SnsError.DUPLICATED_TAG_KEYS.exception();
            }
        }
        return byKey;
    }

    /**
     * Adds tags to a definition, and overwrites those with the same keys.
     *
     * @throws AwsException if one is invalid, or the topic would have too many
     */
    public static TopicDefinition added(TopicDefinition definition, Map<String, String> added) {
        TagRules.check(added, TopicTags::error);
        Map<String, String> tags = new HashMap<>(definition.tags());
        tags.putAll(added);
        if (tags.size() > TagRules.MAX_TAGS) {
            throw SnsError.TOO_MANY_TAGS.exception();
        }
        return definition.withTags(tags);
    }

    private static AwsException error(TagRules.Violation violation) {
        return violation.rule() == TagRules.Rule.CHARACTERS
                ? SnsError.TAG_CHARACTERS.exception()
                : SnsError.INVALID_TAG.exception(violation.message());
    }
}
