package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.Tags;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.topic.TopicService;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Changes the tags of several queues or topics in one transaction. */
@Service
class TagService {

    private final QueueService queues;
    private final TopicService topics;

    TagService(QueueService queues, TopicService topics) {
        this.queues = queues;
        this.topics = topics;
    }

    @Transactional
    void add(MnsCaller caller, ResourcesRequest resources, TagResourcesRequest request) {
        Map<String, String> added = TagParameter.toMap(request.tag());
        change(caller, resources, tags -> tags.putAll(added));
    }

    @Transactional
    void remove(MnsCaller caller, ResourcesRequest resources, UntagResourcesRequest request) {
        change(caller, resources, tags -> tags.keySet().removeIf(request::removes));
    }

    private void change(MnsCaller caller, ResourcesRequest resources, Consumer<Map<String, String>> edit) {
        UnaryOperator<Map<String, String>> change = before -> {
            Map<String, String> after = new HashMap<>(before);
            edit.accept(after);
            return Tags.check(after);
        };
        for (String name : new TreeSet<>(resources.resourceId())) { // all requests lock in the same order
            if (resources.resourceType() == ResourceType.QUEUE) {
                if (queues.change(caller.queueKey(name), queue -> queue.withTags(change.apply(queue.tags())))
                        .isEmpty()) {
                    throw MnsErrors.noQueue();
                }
            } else if (topics.change(caller.topicKey(name), topic -> topic.withTags(change.apply(topic.tags())))
                    .isEmpty()) {
                throw MnsErrors.noTopic();
            }
        }
    }
}
