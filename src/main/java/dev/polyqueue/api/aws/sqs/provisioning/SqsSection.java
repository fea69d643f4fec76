package dev.polyqueue.api.aws.sqs.provisioning;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.error.AwsError;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.sqs.queue.DeadLetterCandidate;
import dev.polyqueue.api.aws.sqs.queue.QueueAttribute;
import dev.polyqueue.api.aws.sqs.queue.QueueAttributes;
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
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import dev.polyqueue.provisioning.ApiSettings;
import dev.polyqueue.provisioning.ArchivePeriod;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.Edits;
import dev.polyqueue.provisioning.FileCheck;
import dev.polyqueue.provisioning.FileEntry;
import dev.polyqueue.provisioning.Losses;
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    public Function<DeclarationId, Optional<String>> titleFinder(EngineServices engine) {
        return id -> DeclaredQueue.titleIfExists(engine.queues(), id);
    }

    @Override
    public FileEntry write(@Nullable String account, EngineServices engine) {
        AwsSettings settings = engine.beans().getBean(AwsSettings.class);
        String owner = Objects.requireNonNullElse(account, settings.account());
        return new FileEntry().putEntries(QUEUES, new QueueWriter(settings, engine.queues()).write(owner));
    }

    @Override
    public Declarations read(List<Value> parts, ApiSettings apis, AccountMapping accounts, Problems problems) {
        AwsSettings settings = apis.get(AwsSettings.PREFIX, AwsSettings.class);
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
        public Stream<Declared> objects() {
            return queues.stream().filter(queue -> owns(queue.key())).map(Declared.class::cast);
        }

        @Override
        public Stream<QueueKey> subscribableQueues() {
            return references.queues().keySet().stream();
        }

        @Override
        public void check(FileCheck check) {
            Map<QueueKey, DeclaredQueue> edited = new LinkedHashMap<>(references.queues());
            edited.replaceAll((_, queue) -> withDefaults(queue, check));
            new References(edited).check(check::queue, check::assumes, check.problems());
            for (DeclaredQueue queue : queues) {
                check.queue(queue.key())
                        .filter(_ -> !external.contains(queue.key()))
                        .ifPresent(present -> check.problems()
                                .check(
                                        queue.location(),
                                        AwsException.class,
                                        () -> new QueueChange(queue, present, check.editsOf(queue))
                                                .applyTo(present.definition())));
            }
        }

        private DeclaredQueue withDefaults(DeclaredQueue queue, FileCheck check) {
            return external.contains(queue.key()) ? queue : queue.withDefaultsFor(check.editsOf(queue));
        }

        @Override
        public Optional<Duration> visibilityTimeout(FileCheck check, QueueKey key) {
            return Optional.ofNullable(references.queues().get(key)).map(queue -> {
                Map<QueueAttribute, String> declared =
                        new HashMap<>(withDefaults(queue, check).attributes());
                declared.keySet().retainAll(List.of(QueueAttribute.VISIBILITY_TIMEOUT));
                return check.queue(key)
                        .filter(_ -> declared.isEmpty() || external.contains(key))
                        .map(Queue::definition)
                        .orElseGet(() -> QueueAttributes.newQueue(queue.kind(), declared, Map.of()))
                        .settings()
                        .visibilityTimeout();
            });
        }

        @Override
        public void apply(EngineServices engine, Reconciler reconciler, Problems problems) {
            for (DeclaredQueue queue : queues) {
                problems.check(queue.location(), AwsException.class, () -> apply(queue, engine, reconciler));
            }
        }

        private void apply(DeclaredQueue queue, EngineServices engine, Reconciler reconciler) {
            QueueService service = engine.queues();
            reconciler.reconcile(
                    queue,
                    () -> service.find(queue.key()),
                    () -> {
                        queue.checkDeadLetterQueue(DeadLetterCandidate.in(service));
                        return service.create(queue.draft());
                    },
                    (present, edits) -> external.contains(queue.key())
                            ? new Change<>(List.of(), () -> Optional.of(present))
                            : change(queue, present, edits, engine),
                    AwsError.SERVICE_UNAVAILABLE::exception);
        }

        private static Change<Queue> change(DeclaredQueue queue, Queue present, Edits edits, EngineServices engine) {
            String retention = QueueAttribute.MESSAGE_RETENTION_PERIOD.wireName();
            QueueDefinition declared = queue.draft().definition();
            return new QueueChange(
                            queue,
                            present,
                            edits.keepingMessages(retention, present, declared).keepingArchive(present, declared))
                    .in(engine.queues())
                    .losing(retention, () -> Losses.ofRetention(present, declared, engine))
                    .losing(ArchivePeriod.KEY, () -> Losses.ofArchive(present, declared, engine));
        }
    }
}
