package dev.polyqueue.api.aws.lambda.provisioning;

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
import dev.polyqueue.engine.function.MappingExistsException;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * An event source mapping that a queue file declares.
 *
 * @param queueLocation where the file names the queue
 * @param changesByKey for each declared key, how it changes a definition
 */
record DeclaredTrigger(
        Location location,
        Location queueLocation,
        QueueKey queue,
        FunctionKey function,
        Map<String, UnaryOperator<MappingDefinition>> changesByKey)
        implements Declared {

    @Override
    public String title() {
        return "trigger from " + queue.name() + " to " + function.name();
    }

    @Override
    public Object key() {
        return key(queue, function);
    }

    static Object key(QueueKey queue, FunctionKey function) {
        return List.of(queue, function);
    }

    /**
     * The definition of the mapping if it is created now.
     *
     * @throws AwsException if its members contradict each other
     */
    MappingDefinition definition() {
        return applyTo(MappingDefinitions.initial(FunctionArn.of(function)));
    }

    /** @throws AwsException if an existing mapping cannot be changed as declared */
    void check(FunctionService functions) {
        find(functions).ifPresent(present -> applyTo(present.definition()));
    }

    /**
     * Checks that the queue suits the function. Only a new mapping needs it to exist, because a mapping outlives it.
     */
    void checkQueue(
            FunctionService functions,
            FunctionDefinition target,
            Function<QueueKey, Optional<Duration>> visibilityTimeouts,
            Problems problems) {
        Optional<Duration> timeout = visibilityTimeouts.apply(queue);
        if (timeout.isPresent()) {
            try {
                MappingDefinitions.checkTimeout(target.timeout(), timeout.get());
            } catch (AwsException tooLong) {
                problems.add(
                        queueLocation,
                        "%s. Raise the VisibilityTimeout of %s, or lower the Timeout of %s"
                                .formatted(tooLong.getMessage(), queue.name(), function.name()));
            }
        } else if (find(functions).isEmpty()) {
            problems.add(
                    queueLocation,
                    "the queue " + queue.name() + " does not exist in this account and region; declare or create it");
        }
    }

    void apply(FunctionService functions, Reconciler reconciler) {
        EventSourceMapping applied = reconciler.reconcile(
                this,
                () -> find(functions),
                () -> create(functions),
                present -> Change.of(
                        present.definition(), changesByKey, () -> functions.changeMapping(present.id(), this::applyTo)),
                AwsError.SERVICE_UNAVAILABLE::exception);
        if (!applied.definition().filters().isEmpty() && !changesByKey.containsKey(MemberReader.FILTER_CRITERIA)) {
            reconciler.noteUndeclared(
                    this, "a filter", "set FilterCriteria: {} in a YAML queue file or with UpdateEventSourceMapping");
        }
    }

    private Optional<EventSourceMapping> find(FunctionService functions) {
        return functions.findMapping(queue, function.name());
    }

    private Optional<EventSourceMapping> create(FunctionService functions) {
        try {
            return Optional.of(functions.createMapping(queue, definition()));
        } catch (MappingExistsException createdByAnotherServer) {
            return Optional.empty();
        }
    }

    private MappingDefinition applyTo(MappingDefinition present) {
        MappingDefinition changed = present;
        for (UnaryOperator<MappingDefinition> change : changesByKey.values()) {
            changed = change.apply(changed);
        }
        return MappingDefinitions.checkBatching(changed, QueueNames.kindOf(queue.name()));
    }
}
