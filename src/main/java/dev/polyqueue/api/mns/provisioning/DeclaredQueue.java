package dev.polyqueue.api.mns.provisioning;

import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.Names;
import dev.polyqueue.api.mns.Tags;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.queue.DlqPolicy;
import dev.polyqueue.api.mns.queue.QueueAttributes;
import dev.polyqueue.api.mns.queue.QueueType;
import dev.polyqueue.api.mns.xml.RequestReader;
import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.Queue.QueueDraft;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import dev.polyqueue.provisioning.ArchivePeriod;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.DeclaredValues;
import dev.polyqueue.provisioning.Edits;
import dev.polyqueue.provisioning.FileEntry;
import dev.polyqueue.provisioning.Losses;
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A queue that a queue file or a console request declares.
 *
 * @param attributes the attributes that the 2015 API can set
 * @param type null if it is not declared, like the policy and the tags
 * @param changesByKey for each declared key, how it changes a queue
 */
record DeclaredQueue(
        Location location,
        Location policyLocation,
        QueueKey key,
        QueueAttributes attributes,
        @Nullable QueueType type,
        @Nullable DlqPolicy policy,
        @Nullable Map<String, String> tags,
        Map<String, Value> values,
        Map<String, UnaryOperator<QueueDefinition>> changesByKey)
        implements Declared {

    private static final String KIND = "mns-queue";

    static final String TAGS = "tags";
    private static final String RETENTION = "MessageRetentionPeriod";
    private static final List<String> KEYS = Stream.of(
                    SectionReader.OWN_KEYS,
                    XmlBinder.elementNames(QueueAttributes.class),
                    List.of(QueueType.NAME, DlqPolicy.NAME, ArchivePeriod.KEY, TAGS))
            .flatMap(List::stream)
            .toList();

    /** Reads a complete queue. Returns null if it is invalid, or if its account is skipped. */
    static @Nullable DeclaredQueue read(
            Value value, MnsSettings settings, AccountMapping accounts, RequestReader requests, Problems problems) {
        SectionReader<QueueAttributes> reader = reader(value, requests, problems);
        int before = problems.count();
        String name = reader.name(Names::checkQueue);
        String account = reader.account(settings, accounts);
        QueueKey key = new QueueKey(
                Provider.ALIBABA, account == null ? "" : account, reader.region(settings), name == null ? "" : name);
        DeclaredQueue queue = readAttributes(reader, key);
        if (queue == null || name == null || account == null || problems.count() > before) {
            return null;
        }
        queue.checkPolicy(_ -> true, problems);
        return problems.count() > before ? null : queue;
    }

    /** Reads changes to an existing queue. Returns null if they are invalid. */
    static @Nullable DeclaredQueue readChanges(Value value, QueueKey key, RequestReader requests, Problems problems) {
        return readAttributes(reader(value, requests, problems), key);
    }

    private static SectionReader<QueueAttributes> reader(Value value, RequestReader requests, Problems problems) {
        return new SectionReader<>(
                new Section(value, "an MNS queue", KEYS, problems), QueueAttributes.class, requests, problems);
    }

    private static @Nullable DeclaredQueue readAttributes(SectionReader<QueueAttributes> reader, QueueKey key) {
        Section section = reader.section();
        Problems problems = reader.problems();
        int before = problems.count();
        Map<String, UnaryOperator<QueueDefinition>> changesByKey = reader.readEach(Map.of(), only -> only::applyTo);
        DlqPolicy policy = policy(section, problems);
        if (policy != null) {
            changesByKey.put(DlqPolicy.NAME, policy::applyTo);
        }
        ArchivePeriod archive = ArchivePeriod.read(section);
        if (archive != null) {
            changesByKey.put(ArchivePeriod.KEY, archive::applyTo);
        }
        Map<String, String> tags = section.texts(TAGS);
        if (tags != null) {
            problems.check(section.location(TAGS), MnsException.class, () -> Tags.check(tags));
            changesByKey.put(TAGS, queue -> queue.withTags(tags));
        }
        String typeText = section.text(QueueType.NAME);
        QueueType type = typeText == null
                ? null
                : problems.check(section.location(QueueType.NAME), MnsException.class, () -> QueueType.parse(typeText));
        return problems.count() > before
                ? null
                : new DeclaredQueue(
                        section.location(),
                        section.location(DlqPolicy.NAME),
                        key,
                        reader.read(),
                        type,
                        policy,
                        tags,
                        DeclaredValues.of(section, changesByKey.keySet()),
                        changesByKey);
    }

    private static @Nullable DlqPolicy policy(Section queue, Problems problems) {
        Value value = queue.value(DlqPolicy.NAME);
        if (value == null) {
            return null;
        }
        Map<String, String> members = new Section(value, DlqPolicy.NAME, DlqPolicy.MEMBERS, problems).texts();
        return problems.check(value.location(), MnsException.class, () -> DlqPolicy.declared(members));
    }

    @Override
    public String title() {
        return title(key);
    }

    private static String title(QueueKey key) {
        return "MNS queue " + key.name();
    }

    @Override
    public DeclarationId id() {
        return DeclarationId.of(KIND, key.account(), key.region(), key.name());
    }

    static Optional<String> titleIfExists(QueueService queues, DeclarationId id) {
        return id.isOf(KIND)
                ? queues.find(id.queue(Provider.ALIBABA)).map(queue -> title(queue.key()))
                : Optional.empty();
    }

    /** @param exists tells whether a queue exists once the declarations are applied */
    void checkPolicy(Predicate<QueueKey> exists, Problems problems) {
        if (policy != null) {
            problems.check(policyLocation, MnsException.class, () -> policy.check(key, exists));
        }
    }

    /** The definition of a new queue. */
    QueueDefinition definition() {
        return applyTo(QueueAttributes.NONE.definition());
    }

    QueueDefinition applyTo(QueueDefinition before) {
        return Change.applyAll(changesByKey, before);
    }

    /** For each edited key, how it changes a queue. */
    Map<String, UnaryOperator<QueueDefinition>> changesFor(Edits edits) {
        return edits.select(changesByKey, DeclaredQueue::reset);
    }

    private static UnaryOperator<QueueDefinition> reset(String key) {
        return switch (key) {
            case DlqPolicy.NAME -> DlqPolicy.OFF::applyTo;
            case ArchivePeriod.KEY -> ArchivePeriod.DEFAULT::applyTo;
            case TAGS -> queue -> queue.withTags(Map.of());
            default -> DeclaredValues.only(key, QueueAttributes.of(QueueAttributes.NONE.definition()))::applyTo;
        };
    }

    void apply(EngineServices engine, Reconciler reconciler) {
        QueueService queues = engine.queues();
        QueueType newType = Objects.requireNonNullElse(type, QueueType.NORMAL);
        Optional<Queue> applied = reconciler.reconcile(
                this,
                () -> queues.find(key),
                () -> queues.create(new QueueDraft(key, newType.kind(), definition())),
                (present, edits) -> Change.of(
                                present.definition(),
                                changesFor(edits.keepingMessages(RETENTION, present, definition())
                                        .keepingArchive(present, definition())),
                                DeclaredQueue::valueOf,
                                change -> queues.change(key, change))
                        .losing(RETENTION, () -> Losses.ofRetention(present, definition(), engine))
                        .losing(ArchivePeriod.KEY, () -> Losses.ofArchive(present, definition(), engine)),
                MnsErrors::unavailable);
        applied.map(QueueType::of)
                .filter(actual -> type != null && type != actual)
                .ifPresent(actual -> reconciler.reportImpossible(
                        location,
                        this,
                        "QueueType is " + actual.text() + " and cannot be changed to " + newType.text()
                                + "; delete the queue and apply the file again to recreate it"));
    }

    private static @Nullable Object valueOf(QueueDefinition queue, String key) {
        Redrive redrive = queue.settings().redrive();
        return switch (key) {
            case TAGS -> queue.tags();
            case ArchivePeriod.KEY -> ArchivePeriod.of(queue).text();
            case DlqPolicy.NAME ->
                redrive == null ? null : new DlqPolicy(true, redrive.deadLetterQueue(), redrive.maxReceiveCount());
            default -> FileEntry.component(QueueAttributes.of(queue), key);
        };
    }
}
