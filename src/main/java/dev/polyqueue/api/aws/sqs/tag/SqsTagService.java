package dev.polyqueue.api.aws.sqs.tag;

import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueFinder;
import dev.polyqueue.api.aws.sqs.queue.SqsQueueService;
import dev.polyqueue.api.aws.sqs.queue.Tags;
import dev.polyqueue.engine.queue.QueueKey;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.stereotype.Service;

/** Changes and lists the tags of queues. */
@Service
class SqsTagService {

    private final SqsQueueFinder finder;
    private final SqsQueueService queues;

    SqsTagService(SqsQueueFinder finder, SqsQueueService queues) {
        this.finder = finder;
        this.queues = queues;
    }

    void add(TagQueueRequest request, AwsCaller caller) {
        QueueKey key = finder.find(request, caller).key();
        queues.change(key, definition -> Tags.added(key, definition, request.tags()));
    }

    void remove(UntagQueueRequest request, AwsCaller caller) {
        queues.change(finder.find(request, caller).key(), definition -> {
            Map<String, String> tags = new HashMap<>(definition.tags());
            request.tagKeys().forEach(tags::remove);
            return definition.withTags(tags);
        });
    }

    ListQueueTagsResult list(ListQueueTagsRequest request, AwsCaller caller) {
        return new ListQueueTagsResult(
                new TreeMap<>(finder.find(request, caller).definition().tags()));
    }
}
