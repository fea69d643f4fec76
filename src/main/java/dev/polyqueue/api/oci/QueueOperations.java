package dev.polyqueue.api.oci;

import dev.polyqueue.engine.message.Channel;
import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.Revision;
import dev.polyqueue.engine.time.Clock;
import dev.polyqueue.api.oci.Changes.Changed;
import dev.polyqueue.api.oci.Changes.NewResource;
import dev.polyqueue.api.oci.Changes.Precondition;
import dev.polyqueue.api.oci.Lifecycle.State;
import dev.polyqueue.api.oci.Listing.Selection;
import dev.polyqueue.api.oci.QueueDetails.NewQueue;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The operations on queues (contract sections 2.1 to 2.3). */
final class QueueOperations {

    private static final int MAX_PURGED_CHANNELS = 256;
    private static final String ALL_GROUPS = "all";

    private final QueueDirectory directory;
    private final QueueService queues;
    private final MessageService messages;
    private final Changes changes;
    private final Clock clock;
    private final String region;

    QueueOperations(
            QueueDirectory directory,
            QueueService queues,
            MessageService messages,
            Changes changes,
            Clock clock,
            String region) {
        this.directory = directory;
        this.queues = queues;
        this.messages = messages;
        this.changes = changes;
        this.clock = clock;
        this.region = region;
    }

    OciResponse create(Call call) {
        return create(NewQueue.read(call.fields()), Ocid.random(Ocid.QUEUE, region), call);
    }

    /** Creates a queue without a retry token. */
    QueueKey create(JsonFields fields) {
        Ocid ocid = Ocid.random(Ocid.QUEUE, region);
        create(NewQueue.read(fields), ocid, null);
        return ocid.key();
    }

    private OciResponse create(NewQueue request, Ocid newOcid, @Nullable Call call) {
        NewResource resource = new NewResource(newOcid.toString(), request.compartment());
        return changes.create(WorkOperation.CREATE_QUEUE, call, () -> resource, (id, work) -> {
            Ocid ocid = Ocid.queue(id);
            Optional<Queue> existing = queues.find(ocid.key());
            if (existing.isEmpty()) {
                queues.create(request.draft(ocid, work));
            } else if (new OciQueue(existing.get()).lifecycle().state() == State.DELETING) {
                throw OciErrors.invalidatedRetryToken();
            }
        });
    }

    /** Lists queues (contract sections 2.2 and 2.8). */
    OciResponse list(Call call) {
        Selection selection = Selection.of(call);
        String compartment = call.identifier(OciQueue.COMPARTMENT);
        Listing listing = Listing.of(call);
        long now = clock.now();
        List<OciQueue> candidates = selection.id() == null
                ? directory.queues()
                : directory.find(selection.id()).stream().toList();
        List<OciQueue> found = candidates.stream()
                .filter(queue -> compartment == null || compartment.equals(queue.compartment()))
                .filter(queue -> selection.selects(queue, now))
                .filter(queue -> call.rights().allowsQueue(queue.displayName()))
                .toList();
        return listing.page(found).answer(queue -> QueueView.Summary.of(queue, call.baseUrl(), now));
    }

    OciResponse get(Call call) {
        long now = clock.now();
        OciQueue queue = directory.queue(call.id());
        return OciResponse.ok(QueueView.of(queue, call.baseUrl(), now), Map.of("etag", queue.etag(now)));
    }

    OciResponse update(Call call) {
        QueueDetails details = QueueDetails.read(call.fields());
        return update(directory.queue(call.id()), details, Precondition.of(call));
    }

    OciResponse update(OciQueue queue, QueueDetails details, Precondition precondition) {
        return changes.change(queue, WorkOperation.UPDATE_QUEUE, precondition, details::revise)
                .answer();
    }

    /**
     * Deletes a queue (contract section 2.5). If the deletion takes time, {@link QueueDirectory} removes the queue at
     * the first lookup after that time.
     */
    OciResponse delete(Call call) {
        Changed changed = markBusy(directory.queue(call.id()), WorkOperation.DELETE_QUEUE, call);
        if (changed.work().isDone()) {
            directory.remove(changed.queue());
        }
        return changed.answer();
    }

    /** Starts an operation that does not change the definition of the queue. */
    private Changed markBusy(OciQueue queue, WorkOperation operation, Call call) {
        return changes.change(queue, operation, Precondition.of(call), (before, work) -> Revision.of(before.queue()));
    }

    OciResponse changeCompartment(Call call) {
        String compartment = call.fields().requiredIdentifier(OciQueue.COMPARTMENT);
        return changes.change(
                        directory.queue(call.id()),
                        WorkOperation.MOVE_QUEUE,
                        Precondition.of(call),
                        (before, work) -> move(before, compartment))
                .answer();
    }

    private static Revision move(OciQueue before, String compartment) {
        QueueDefinition definition = before.queue().definition();
        Map<String, String> attributes = new HashMap<>(definition.attributes());
        attributes.put(OciQueue.COMPARTMENT, compartment);
        return Revision.of(before.queue()).withDefinition(definition.withAttributes(attributes));
    }

    /** Whether to purge the messages of a group, its dead letters or both. */
    private enum PurgeType {
        NORMAL,
        DLQ,
        BOTH;

        static PurgeType of(String text) {
            return Arrays.stream(values())
                    .filter(type -> type.name().equals(text))
                    .findFirst()
                    .orElseThrow(() -> OciErrors.invalid("purgeType must be NORMAL, DLQ or BOTH"));
        }

        /** @param names selects consumer groups by their names */
        boolean includes(ConsumerGroup group, Predicate<String> names) {
            return group.isDeadLetterGroup()
                    ? this != NORMAL && names.test(String.valueOf(group.deadLettersOf()))
                    : this != DLQ && names.test(group.name());
        }
    }

    /** Purges the messages or dead letters of a queue (contract section 2.2). */
    OciResponse purge(Call call) {
        JsonFields in = call.fields();
        String groupId = in.text("consumerGroupId");
        PurgeType type = PurgeType.of(in.requiredText("purgeType"));
        List<Channel> channels = channels(in.texts("channelIds"));
        if (groupId != null) {
            JsonFields.checkIdentifier("consumerGroupId", groupId);
        }
        OciQueue target = directory.queue(call.id());
        Predicate<String> names = groupNames(target, groupId);
        Changed changed = markBusy(target, WorkOperation.PURGE_QUEUE, call);
        Queue queue = changed.queue().queue();
        if (type != PurgeType.BOTH) {
            moveExhaustedToDeadLetters(queue, names);
        }
        Predicate<ConsumerGroup> chosen = group -> type.includes(group, names);
        if (channels == null) {
            queues.purge(queue.key(), chosen);
        } else {
            messages.purge(queue, queue.groups().stream().filter(chosen).toList(), channels)
                    .join();
        }
        return changed.answer();
    }

    private static @Nullable List<Channel> channels(@Nullable List<String> names) {
        if (names == null) {
            return null;
        }
        JsonFields.checkRange("The number of channelIds", names.size(), 1, MAX_PURGED_CHANNELS);
        return names.stream()
                .map(name ->
                        JsonFields.checkLength("An entry of channelIds", name, 1, MessageContent.MAX_CHANNEL_LENGTH))
                .map(name -> MessageContent.channel("The name of a channel", name))
                .toList();
    }

    /**
     * Selects the consumer groups to purge by their names.
     *
     * @param id OCID of a consumer group, or {@link #ALL_GROUPS}; null for the primary group
     */
    private Predicate<String> groupNames(OciQueue queue, @Nullable String id) {
        if (ALL_GROUPS.equals(id)) {
            return name -> true;
        }
        if (id == null || id.equals(queue.id())) {
            return ConsumerGroup.PRIMARY::equals;
        }
        String chosen = directory
                .findGroup(id)
                .filter(group -> group.queue().id().equals(queue.id()))
                .map(group -> group.group().name())
                .orElseThrow(() -> OciErrors.relatedNotFound("consumer group " + id));
        return chosen::equals;
    }

    /** Moves messages that have reached their delivery limit to the dead letters, as the next receive would. */
    private void moveExhaustedToDeadLetters(Queue queue, Predicate<String> names) {
        CompletableFuture.allOf(queue.consumerGroups().stream()
                        .filter(group -> names.test(group.name()))
                        .map(group -> messages.deadLetterExhausted(queue, group))
                        .toArray(CompletableFuture[]::new))
                .join();
    }
}
