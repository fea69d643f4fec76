package dev.polyqueue.api.aws.sns.topic;

import dev.polyqueue.api.aws.Limits;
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
        added.forEach((key, value) -> {
            checkText("keys", key, 1, Limits.MAX_TAG_KEY_CHARS);
            checkText("values", value, 0, Limits.MAX_TAG_VALUE_CHARS);
        });
        Map<String, String> tags = new HashMap<>(definition.tags());
        tags.putAll(added);
        if (tags.size() > Limits.MAX_TAGS) {
            throw SnsError.TOO_MANY_TAGS.exception();
        }
        return definition.withTags(tags);
    }

    /** Checks the length, and refuses U+0000, which the database cannot store. */
    private static void checkText(String part, String text, int min, int max) {
        if (text.length() < min || text.codePointCount(0, text.length()) > max || text.indexOf('\0') >= 0) {
            throw SnsError.TAG_TEXT.exception(part, min, max);
        }
    }
}
