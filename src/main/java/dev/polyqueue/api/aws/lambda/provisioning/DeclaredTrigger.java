package dev.polyqueue.api.aws.lambda.provisioning;

import dev.polyqueue.api.aws.OwnerResolver;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.lambda.mapping.MappingDefinitions;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionDefinition;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.function.MappingDefinition;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.Edits;
import dev.polyqueue.provisioning.FileCheck;
import dev.polyqueue.provisioning.FileEntry;
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An event source mapping that a queue file declares.
 *
 * @param queueLocation where the file names the queue
 * @param members the declared values besides the tags
 * @param changesByKey for each member, how it changes a definition
 */
record DeclaredTrigger(
        Location location,
        Location queueLocation,
        QueueKey queue,
        FunctionKey function,
        Map<String, Value> members,
        Map<String, UnaryOperator<MappingDefinition>> changesByKey,
        Map<String, String> tags)
        implements Declared {

    private static final String KIND = DeclarationId.TRIGGERS;

    @Override
    public String title() {
        return title(queue, function.name());
    }

    private static String title(QueueKey queue, String function) {
        return "trigger from " + queue.name() + " to " + function;
    }

    @Override
    public DeclarationId id() {
        return DeclarationId.of(KIND, queue.account(), queue.region(), queue.name())
                .child(function.name());
    }

    @Override
    public Map<String, Object> values() {
        Map<String, Object> values = new HashMap<>(members);
        tags.forEach((tag, value) -> values.put(Edits.tagKey(tag), value));
        return values;
    }

    /** Deletes the mappings that the files once declared, and no longer do. */
    static void removeDropped(FunctionService functions, Reconciler reconciler) {
        for (DeclarationId id : reconciler.changes().dropped(KIND)) {
            String title = title(id.queue(Provider.AWS), id.names().getLast());
            functions
                    .findMapping(id.queue(Provider.AWS), id.names().getLast())
                    .filter(_ -> reconciler.mayRemove(id, title))
                    .flatMap(mapping ->
                            reconciler.isPlan() ? Optional.of(mapping) : functions.deleteMapping(mapping.id()))
                    .ifPresent(_ -> reconciler.reportRemoved(title, null));
        }
    }

    /** Empty unless the ID is that of an existing mapping. */
    static Optional<String> titleIfExists(FunctionService functions, DeclarationId id) {
        String function = id.names().getLast();
        return id.isOf(KIND)
                ? functions
                        .findMapping(id.queue(Provider.AWS), function)
                        .map(mapping -> title(mapping.queue(), function))
                : Optional.empty();
    }

    /**
     * The definition of the mapping if it is created now.
     *
     * @throws AwsException if its members contradict each other
     */
    MappingDefinition definition() {
        return applyTo(initial(), Edits.all(this));
    }

    private MappingDefinition initial() {
        return MappingDefinitions.initial(FunctionArn.of(function));
    }

    /**
     * Checks that an existing mapping can be changed as declared, and that the queue suits the function. Only a new
     * mapping needs the queue to exist, because a mapping outlives it.
     */
    void check(FunctionDefinition target, FileCheck check) {
        Problems problems = check.problems();
        Optional<EventSourceMapping> existing =
                check.service(FunctionService.class).flatMap(this::find);
        existing.ifPresent(present ->
                problems.check(location, AwsException.class, () -> applyTo(present.definition(), check.editsOf(this))));
        Optional<Duration> timeout = check.visibilityTimeout(queue);
        if (timeout.isPresent()) {
            try {
                MappingDefinitions.checkTimeout(target.timeout(), timeout.get());
            } catch (AwsException tooLong) {
                problems.add(
                        queueLocation,
                        "%s. Raise the VisibilityTimeout of %s, or lower the Timeout of %s"
                                .formatted(tooLong.getMessage(), queue.name(), function.name()));
            }
        } else if (existing.isEmpty() && !check.assumes(queueLocation, queue)) {
            problems.add(
                    queueLocation,
                    "the queue " + queue.name() + " does not exist in this account and region; declare or create it");
        }
    }

    void apply(FunctionService functions, Reconciler reconciler) {
        reconciler.reconcile(
                this,
                () -> find(functions),
                () -> functions.createMappingIfAbsent(queue, definition()),
                (present, edits) -> new Change<>(
                        Change.differences(present.definition(), changesFor(edits), DeclaredTrigger::valueOf),
                        () -> functions.changeMapping(present.id(), before -> applyTo(before, edits))),
                AwsError.SERVICE_UNAVAILABLE::exception);
    }

    private static @Nullable Object valueOf(MappingDefinition definition, String key) {
        return key.equals(TriggerReader.TAGS)
                ? definition.tags()
                : FileEntry.component(MappingDefinitions.members(definition), key);
    }

    private Optional<EventSourceMapping> find(FunctionService functions) {
        return functions.findMapping(queue, function.name());
    }

    private Map<String, UnaryOperator<MappingDefinition>> changesFor(Edits edits) {
        Map<String, UnaryOperator<MappingDefinition>> changes = edits.select(
                changesByKey,
                key -> before -> MappingDefinitions.change(before, MemberReader.defaultOf(key, initial())));
        changes.put(TriggerReader.TAGS, before -> before.withTags(edits.applyToTags(before.tags(), tags)));
        if (edits.isUnrecorded()) { // what a file declares depends on no key
            changes.put("owner", before -> before.withAttributes(OwnerResolver.remove(before.attributes())));
        }
        return changes;
    }

    private MappingDefinition applyTo(MappingDefinition present, Edits edits) {
        MappingDefinition changed = MappingDefinitions.tagged(Change.applyAll(changesFor(edits), present), Map.of());
        return MappingDefinitions.checkBatching(changed, QueueNames.kindOf(queue.name()));
    }
}
