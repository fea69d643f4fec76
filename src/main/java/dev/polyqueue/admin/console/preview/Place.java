package dev.polyqueue.admin.console.preview;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import io.swagger.v3.oas.annotations.media.Schema;

/**
 * Where messages are, in the account and region of the previewed queue.
 *
 * @param queue the queue's key
 * @param group the key of the consumer group or dead-letter group
 * @param archived whether they are in that group's archive
 * @param name the group's name on the screens, or the queue's if it has only one consumer group
 */
@Schema(name = "PreviewPlace")
record Place(String queue, String group, boolean archived, String name) {

    static Place of(QueueCatalog catalog, Queue queue, ConsumerGroup group, boolean archived) {
        String name = group.isDeadLetterGroup() || queue.consumerGroups().size() > 1
                ? catalog.shownName(queue, group)
                : catalog.name(queue);
        return new Place(queue.key().name(), group.name(), archived, name);
    }

    @Override
    public String toString() {
        return archived ? "the archive of " + name : name;
    }
}
