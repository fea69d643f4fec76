package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.queue.MnsQueueService;
import dev.polyqueue.api.mns.queue.QueueMeta;
import dev.polyqueue.api.mns.queue.QueueType;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueListing;
import dev.polyqueue.engine.queue.QueueService;
import java.util.Iterator;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/** Translates the queue actions to calls of {@link MnsQueueService}, which enforces the rules. */
@Service
class QueueManagementService {

    private final MnsQueueService rules;
    private final QueueService queues;

    QueueManagementService(MnsQueueService rules, QueueService queues) {
        this.rules = rules;
        this.queues = queues;
    }

    void create(MnsCaller caller, CreateQueueRequest request, QueueSettingsRequest settings) {
        String type = request.queueType();
        rules.create(
                caller.queueKey(request.queueName()),
                type == null ? QueueType.NORMAL : QueueType.parse(type),
                settings.attributes(),
                Objects.requireNonNullElse(settings.dlqPolicy(), DlqPolicyParameter.OFF)
                        .forQueue(caller),
                TagParameter.toMap(request.tag()));
    }

    void setAttributes(MnsCaller caller, String name, QueueSettingsRequest settings) {
        DlqPolicyParameter policy = settings.dlqPolicy();
        rules.setAttributes(
                caller.queueKey(name), settings.attributes(), policy == null ? null : policy.forQueue(caller));
    }

    QueueData get(MnsCaller caller, String name) {
        Queue queue = queues.find(caller.queueKey(name)).orElseThrow(MnsErrors::noQueue);
        return QueueData.of(caller, queue, rules.getAttributes(queue));
    }

    void delete(MnsCaller caller, String name) {
        rules.delete(caller.queueKey(name));
    }

    Page<QueueData> list(MnsCaller caller, ListQueueRequest request, PageRequest wanted) {
        Account account = caller.account();
        String prefix = Objects.requireNonNullElse(request.queueName(), "");
        String typeName = request.queueType();
        QueueType type = typeName == null ? null : QueueType.parse(typeName);
        Stream<Queue> all = PageRequest.all(
                caller,
                (after, limit) -> queues.list(
                        new QueueListing(Provider.ALIBABA, account.id(), account.region(), prefix, after, limit)),
                queue -> queue.key().name());
        Page<Queue> page = wanted.select(all.filter(queue -> type == null || QueueType.of(queue) == type)
                .filter(queue ->
                        TagParameter.matchAll(request.tag(), queue.definition().tags())));
        Iterator<QueueMeta> attributes =
                rules.getAttributes(page.pageData(), _ -> null).iterator();
        return page.withData(page.pageData().stream()
                .map(queue -> QueueData.of(caller, queue, attributes.next()))
                .toList());
    }
}
