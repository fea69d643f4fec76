package dev.polyqueue.api.mns.provisioning;

import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.push.NotifyContentFormat;
import dev.polyqueue.api.mns.queue.DlqPolicy;
import dev.polyqueue.api.mns.queue.QueueAttributes;
import dev.polyqueue.api.mns.queue.QueueType;
import dev.polyqueue.api.mns.subscription.NotifyStrategy;
import dev.polyqueue.api.mns.subscription.SubscribeRequest;
import dev.polyqueue.api.mns.topic.TopicAttributes;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.http.AccessControl;
import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import dev.polyqueue.provisioning.ArchivePeriod;
import dev.polyqueue.provisioning.FileEntry;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes queues, topics and subscriptions in the format that {@link MnsSection} reads. */
record SectionWriter(MnsSettings settings, EngineServices engine) {

    Stream<FileEntry> queues(String account) {
        return engine.queues().ofAccount(account).stream()
                .filter(queue -> queue.key().provider() == Provider.ALIBABA)
                .map(this::write);
    }

    Stream<FileEntry> topics(String account) {
        return engine.topics().search(Set.of(account), "", Integer.MAX_VALUE).stream()
                .filter(topic -> topic.key().provider() == Provider.ALIBABA)
                .map(this::write);
    }

    private FileEntry write(Queue queue) {
        DlqPolicy policy = DlqPolicy.of(queue);
        String target = policy.deadLetterTargetQueue();
        return named(queue.key().name(), queue.key().region())
                .put(QueueType.NAME, QueueType.of(queue).text(), QueueType.NORMAL.text())
                .putDifferences(QueueAttributes.of(queue), QueueAttributes.of(QueueAttributes.NONE.definition()))
                .put(
                        DlqPolicy.NAME,
                        dlqPolicy(target == null ? null : queue.key().sibling(target), policy.maxReceiveCount()))
                .put(ArchivePeriod.KEY, ArchivePeriod.of(queue.definition()).text())
                .put(DeclaredQueue.TAGS, queue.definition().tags());
    }

    private FileEntry write(Topic topic) {
        return named(topic.key().name(), topic.key().region())
                .putDifferences(
                        TopicAttributes.of(topic.definition()), TopicAttributes.of(TopicAttributes.NONE.definition()))
                .put(DeclaredTopic.TAGS, topic.definition().tags())
                .putEntries(
                        DeclaredTopic.SUBSCRIPTIONS,
                        topic.subscriptions().stream().map(each -> write(topic, each)));
    }

    private FileEntry write(Topic topic, Subscription subscription) {
        SubscribeRequest actual = SubscribeRequest.of(subscription);
        SubscribeRequest defaults =
                new SubscribeRequest(actual.endpoint(), NotifyStrategy.BACKOFF_RETRY, NotifyContentFormat.XML, null);
        String queue = subscription.endpoint().queue();
        String endpoint = queue != null
                ? "acs:mns:%s:%s:queues/%s".formatted(topic.key().region(), settings.account(), queue)
                : HttpAddress.of(actual.endpoint())
                        .map(url -> url.exported(
                                engine.beans().getBean(AccessControl.class).isSecured()))
                        .orElse(actual.endpoint());
        return new FileEntry()
                .put(SectionReader.NAME, subscription.name())
                .put(DeclaredSubscription.ENDPOINT, endpoint)
                .putDifferences(actual, defaults)
                .put(DlqPolicy.NAME, dlqPolicy(topic.deadLetterQueueOf(subscription), null));
    }

    private FileEntry named(String name, String region) {
        return new FileEntry().put(SectionReader.NAME, name).put(SectionReader.REGION, region, settings.region());
    }

    private @Nullable FileEntry dlqPolicy(@Nullable QueueKey target, @Nullable Integer maxReceiveCount) {
        return target == null || engine.queues().find(target).isEmpty()
                ? null
                : new FileEntry().put(DlqPolicy.TARGET, target.name()).put(DlqPolicy.COUNT, maxReceiveCount);
    }
}
