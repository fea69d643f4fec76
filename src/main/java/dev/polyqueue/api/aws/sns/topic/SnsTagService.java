package dev.polyqueue.api.aws.sns.topic;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.sns.SnsAccessControl;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.SnsTopicFinder;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.TopicHeader;
import dev.polyqueue.engine.topic.TopicService;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Edits and lists the tags of topics: contract section 2.3. */
@Service
class SnsTagService {

    private final TopicService topics;
    private final SnsTopicFinder finder;
    private final SnsAccessControl access;

    SnsTagService(TopicService topics, SnsTopicFinder finder, SnsAccessControl access) {
        this.topics = topics;
        this.finder = finder;
        this.access = access;
    }

    TagResourceResult add(TagResourceRequest request, AwsCaller caller) {
        TopicHeader topic = find(request.resourceArn(), caller);
        Map<String, String> added = TopicTags.toMap(request.tags());
        change(topic, definition -> TopicTags.added(definition, added));
        return new TagResourceResult();
    }

    UntagResourceResult remove(UntagResourceRequest request, AwsCaller caller) {
        change(find(request.resourceArn(), caller), definition -> {
            Map<String, String> tags = new HashMap<>(definition.tags());
            request.tagKeys().forEach(tags::remove);
            return definition.withTags(tags);
        });
        return new UntagResourceResult();
    }

    ListTagsForResourceResult list(ListTagsForResourceRequest request, AwsCaller caller) {
        TopicHeader topic = find(request.resourceArn(), caller);
        return new ListTagsForResourceResult(topic.definition().tags().entrySet().stream()
                .map(tag -> new Tag(tag.getKey(), tag.getValue()))
                .sorted(Comparator.comparing(Tag::key))
                .toList());
    }

    private TopicHeader find(@Nullable String arn, AwsCaller caller) {
        TopicHeader topic = finder.current(finder.keyOf(arn, "ResourceArn", caller))
                .orElseThrow(SnsError.RESOURCE_NOT_FOUND::exception);
        access.check(caller, topic);
        return topic;
    }

    private void change(TopicHeader topic, UnaryOperator<TopicDefinition> change) {
        if (topics.change(topic.key(), change).isEmpty()) {
            throw SnsError.RESOURCE_NOT_FOUND.exception();
        }
    }
}
