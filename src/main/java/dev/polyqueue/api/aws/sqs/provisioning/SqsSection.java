package dev.polyqueue.api.aws.sqs.provisioning;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.OwnerResolver;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.queue.DeadLetterCandidate;
import dev.polyqueue.api.aws.sqs.queue.Forwarding;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.api.aws.sqs.queue.QueueAttributes;
import dev.polyqueue.api.aws.sqs.queue.Tags;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.ApiSection;
import dev.polyqueue.provisioning.ApiSection.Declarations;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import dev.polyqueue.provisioning.FileEntry;
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Reads the section {@code sqs}: queues with attributes, tags and dead-letter queues, named as in the API. */
public final class SqsSection implements ApiSection {

    private static final String KEY = "sqs";
    private static final String QUEUES = "queues";

    /** Queues that belong to somebody else. They are created if nothing else declares them, and never changed. */
    private static final String EXTERNAL_QUEUES = "externalQueues";

    @Override
    public String key() {
        return KEY;
    }

    @Override
    public FileEntry write(@Nullable String account, EngineServices engine) {
        AwsSettings settings = engine.beans().getBean(AwsSettings.class);
        String owner = Objects.requireNonNullElse(account, settings.account());
        return new FileEntry().putEntries(QUEUES, new QueueWriter(settings, engine.queues()).write(owner));
    }

    @Override
    public Declarations read(List<Value> parts, Environment environment, AccountMapping accounts, Problems problems) {
        AwsSettings settings = Binder.get(environment).bindOrCreate(AwsSettings.PREFIX, AwsSettings.class);
        Map<QueueKey, DeclaredQueue> queues = new LinkedHashMap<>();
        Map<QueueKey, DeclaredQueue> external = new LinkedHashMap<>();
        for (Value part : parts) {
            Section section = new Section(part, KEY, List.of(QUEUES, EXTERNAL_QUEUES), problems);
            for (Value value : section.items(EXTERNAL_QUEUES)) {
                Stream.ofNullable(QueueReader.read(value, settings, accounts, problems))
                        .forEach(queue -> external.putIfAbsent(queue.key(), queue));
            }
            for (Value value : section.items(QUEUES)) {
                DeclaredQueue queue = QueueReader.read(value, settings, accounts, problems);
                if (queue != null) {
                    String what = "the queue " + queue.key().name() + " in this account and region";
                    problems.addUnique(queues, queue.key(), queue, what);
                }
            }
        }
        external.keySet().removeAll(queues.keySet());
        queues.putAll(external);
        References references = new References(queues);
        references.check(problems);
        return new SqsDeclarations(references.targetsFirst(), references, external.keySet());
    }

    /**
     * The declared queues.
     *
     * @param queues ordered so that each follows the queues that it refers to
     * @param external those that are left as they are if they exist
     */
    private record SqsDeclarations(List<DeclaredQueue> queues, References references, Set<QueueKey> external)
            implements Declarations {

        @Override
        public boolean owns(QueueKey queue) {
            return references.queues().containsKey(queue) && !external.contains(queue);
        }

        @Override
        public void check(EngineServices engine, Problems problems) {
            references.check(engine.queues(), problems);
            for (DeclaredQueue queue : queues) {
                engine.queues()
                        .find(queue.key())
                        .filter(present -> !external.contains(queue.key()))
                        .ifPresent(present -> problems.check(queue.location(), AwsException.class, () -> {
                            Tags.added(queue.key(), present.definition(), queue.tags());
                            QueueAttributes.changed(present, present.definition(), queue.attributes());
                        }));
            }
        }

        @Override
        public Optional<Duration> visibilityTimeout(EngineServices engine, QueueKey key) {
            return Optional.ofNullable(references.queues().get(key)).map(queue -> {
                Map<QueueAttribute, String> declared = new HashMap<>(queue.attributes());
                declared.keySet().retainAll(List.of(QueueAttribute.VISIBILITY_TIMEOUT));
                return engine.queues()
                        .find(key)
                        .filter(present -> declared.isEmpty() || external.contains(key))
                        .map(Queue::definition)
                        .orElseGet(() -> QueueAttributes.newQueue(queue.kind(), declared, Map.of()))
                        .settings()
                        .visibilityTimeout();
            });
        }

        @Override
        public void apply(EngineServices engine, Reconciler reconciler, Problems problems) {
            for (DeclaredQueue queue : queues) {
                problems.check(queue.location(), AwsException.class, () -> apply(queue, engine.queues(), reconciler));
            }
        }

        private void apply(DeclaredQueue queue, QueueService queues, Reconciler reconciler) {
            boolean isExternal = external.contains(queue.key());
            Queue applied = reconciler.reconcile(
                    queue,
                    () -> queues.find(queue.key()),
                    () -> {
                        queue.checkDeadLetterQueue(DeadLetterCandidate.in(queues));
                        return queues.create(queue.draft());
                    },
                    present -> isExternal
                            ? new Change<>(List.of(), () -> Optional.of(present))
                            : change(queue, present, queues),
                    AwsError.SERVICE_UNAVAILABLE::exception);
            if (!isExternal
                    && applied.settings().redrive() != null
                    && !queue.attributes().containsKey(QueueAttribute.REDRIVE_POLICY)) {
                reconciler.noteUndeclared(
                        queue,
                        "a dead-letter policy",
                        "set RedrivePolicy: \"\" in a YAML queue file or with SetQueueAttributes");
            }
        }

        /** Differences are described like {@code VisibilityTimeout 30 -> 60}. */
        private static Change<Queue> change(DeclaredQueue queue, Queue present, QueueService queues) {
            List<String> differences = new ArrayList<>();
            Map<QueueAttribute, String> values = QueueAttributes.of(present);
            Map<QueueAttribute, String> attributes = new EnumMap<>(QueueAttribute.class);
            QueueAttributes.differences(queue.attributes(), present).forEach(attribute -> {
                String wanted = queue.attributes().getOrDefault(attribute, "");
                attributes.put(attribute, wanted);
                differences.add(difference(attribute.wireName(), values.get(attribute), wanted)
                        + (attribute == QueueAttribute.DEDUPLICATION_SCOPE
                                ? " (takes effect only for new queues)"
                                : ""));
            });
            // What a file declares depends on no key, and setting the policy again removes its owner
            String redrivePolicy = queue.attributes().get(QueueAttribute.REDRIVE_POLICY);
            if (redrivePolicy != null && OwnerResolver.has(present.definition().attributes())) {
                attributes.put(QueueAttribute.REDRIVE_POLICY, redrivePolicy);
                differences.add("RedrivePolicy no longer depends on a key");
            }
            Map<Forwarding, String> forwarded = Forwarding.of(present.definition());
            Map<Forwarding, String> destinations = queue.destinationNames();
            destinations
                    .entrySet()
                    .removeIf(wanted -> wanted.getValue().equals(forwarded.getOrDefault(wanted.getKey(), "")));
            destinations.forEach((forwarding, name) ->
                    differences.add(difference(forwarding.key(), forwarded.get(forwarding), name)));
            Map<String, String> tagged = present.definition().tags();
            Map<String, String> tags = new LinkedHashMap<>(queue.tags());
            tags.entrySet().removeAll(tagged.entrySet());
            tags.forEach((key, value) -> differences.add(difference("tag " + key, tagged.get(key), value)));
            return new Change<>(differences, () -> {
                if (attributes.containsKey(QueueAttribute.REDRIVE_POLICY)) {
                    queue.checkDeadLetterQueue(DeadLetterCandidate.in(queues));
                }
                return queues.change(queue.key(), definition -> {
                    QueueDefinition changed = QueueAttributes.changed(present, definition, attributes);
                    return Tags.added(queue.key(), Forwarding.changed(changed, destinations), tags);
                });
            });
        }

        private static String difference(String name, @Nullable String before, String after) {
            return name + " " + shown(before) + " -> " + shown(after);
        }

        private static String shown(@Nullable String value) {
            return value == null || value.isEmpty() ? "(none)" : value;
        }
    }
}
