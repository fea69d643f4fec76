package dev.polyqueue.api.aws.sqs.provisioning;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.Placement;
import dev.polyqueue.api.aws.sqs.queue.Forwarding;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.api.aws.sqs.queue.QueueAttributes;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.provisioning.ArchivePeriod;
import dev.polyqueue.provisioning.FileEntry;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes queues in the format that {@link QueueReader} reads. */
record QueueWriter(AwsSettings settings, QueueService queues) {

    Stream<FileEntry> write(String account) {
        return queues.ofAccount(account).stream()
                .filter(queue -> queue.key().provider() == Provider.AWS)
                .map(this::write);
    }

    private FileEntry write(Queue queue) {
        FileEntry entry = new FileEntry()
                .put(QueueReader.NAME, queue.key().name())
                .put(Placement.REGION, queue.key().region(), settings.region());
        Map<QueueAttribute, String> attributes = QueueAttributes.withoutDefaults(queue);
        attributes.remove(QueueAttribute.REDRIVE_POLICY);
        attributes.forEach((attribute, text) ->
                entry.putAttribute(attribute.wireName(), Placement.forDefaultAccount(text, queue.account(), settings)));
        Redrive redrive = queue.settings().redrive();
        if (redrive != null && exists(queue, redrive.deadLetterQueue())) {
            FileEntry target = new FileEntry()
                    .put(QueueReader.NAME, redrive.deadLetterQueue())
                    .put(QueueReader.MAX_RECEIVE_COUNT, redrive.maxReceiveCount());
            entry.put(QueueReader.DEAD_LETTER_QUEUE, target);
        }
        Forwarding.of(queue.definition())
                .forEach((forwarding, name) -> entry.put(forwarding.key(), exists(queue, name) ? name : null));
        return entry.put(ArchivePeriod.KEY, ArchivePeriod.of(queue.definition()).text())
                .put(QueueReader.TAGS, queue.definition().tags());
    }

    private boolean exists(Queue source, @Nullable String name) {
        return name != null && queues.find(source.key().sibling(name)).isPresent();
    }
}
