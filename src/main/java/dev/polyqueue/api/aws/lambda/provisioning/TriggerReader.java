package dev.polyqueue.api.aws.lambda.provisioning;

import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.api.aws.lambda.mapping.MappingDefinitions;
import dev.polyqueue.api.aws.lambda.mapping.MappingMembers;
import dev.polyqueue.api.aws.sqs.queue.QueueNames;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.MappingDefinition;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.DeclaredValues;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the declaration of a trigger. */
final class TriggerReader {

    static final String QUEUE = "queue";
    static final String TAGS = "Tags";
    private static final List<String> KEYS = Stream.of(List.of(QUEUE), MemberReader.KEYS, List.of(TAGS))
            .flatMap(List::stream)
            .toList();

    private TriggerReader() {}

    /** Returns null if the declaration names no valid queue. Mistakes are added to the problems. */
    static @Nullable DeclaredTrigger read(Value value, FunctionKey function, Problems problems) {
        int before = problems.count();
        Section section = new Section(value, "a trigger", KEYS, problems);
        MappingDefinition initial = MappingDefinitions.initial(FunctionArn.of(function));
        Map<String, UnaryOperator<MappingDefinition>> changes =
                section.readEach(MemberReader.KEYS, AwsException.class, key -> {
                    MappingMembers member = MemberReader.read(section, List.of(key), problems);
                    MappingDefinition _ = MappingDefinitions.change(initial, member); // checks the rules
                    return definition -> MappingDefinitions.change(definition, member);
                });
        Map<String, String> tags = Objects.requireNonNullElse(section.texts(TAGS), Map.of());
        problems.check(section.location(TAGS), AwsException.class, () -> MappingDefinitions.tagged(initial, tags));
        String queue = queue(section, problems);
        if (queue == null) {
            return null;
        }
        DeclaredTrigger trigger = new DeclaredTrigger(
                section.location(),
                section.location(QUEUE),
                new QueueKey(Provider.AWS, function.account(), function.region(), queue),
                function,
                DeclaredValues.of(section, changes.keySet()),
                changes,
                tags);
        if (problems.count() == before) { // otherwise a member that was left out would cause a second complaint
            problems.check(section.location(), AwsException.class, trigger::definition);
        }
        return trigger;
    }

    private static @Nullable String queue(Section section, Problems problems) {
        String name = section.requiredText(QUEUE);
        if (name == null || QueueNames.isValid(name, QueueNames.kindOf(name))) {
            return name;
        }
        problems.add(section.location(QUEUE), "queue must be a queue name, not \"" + name + "\"");
        return null;
    }
}
