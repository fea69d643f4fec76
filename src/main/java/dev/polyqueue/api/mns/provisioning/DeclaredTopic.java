package dev.polyqueue.api.mns.provisioning;

import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.Names;
import dev.polyqueue.api.mns.Tags;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.topic.TopicAttributes;
import dev.polyqueue.api.mns.xml.RequestReader;
import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.DeclaredValues;
import dev.polyqueue.provisioning.Edits;
import dev.polyqueue.provisioning.FileEntry;
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A topic that a queue file or a console request declares.
 *
 * @param changesByKey for each declared key, how it changes a topic
 */
record DeclaredTopic(
        Location location,
        TopicKey key,
        TopicAttributes attributes,
        Map<String, Value> values,
        Map<String, UnaryOperator<TopicDefinition>> changesByKey,
        List<DeclaredSubscription> subscriptions)
        implements Declared {

    static final String TAGS = "tags";
    static final String SUBSCRIPTIONS = "subscriptions";
    private static final List<String> KEYS = Stream.of(
                    SectionReader.OWN_KEYS, XmlBinder.elementNames(TopicAttributes.class), List.of(TAGS, SUBSCRIPTIONS))
            .flatMap(List::stream)
            .toList();

    /** Returns null if the topic is invalid, or if its account is skipped. */
    static @Nullable DeclaredTopic read(
            Value value, MnsSettings settings, AccountMapping accounts, RequestReader requests, Problems problems) {
        Section section = new Section(value, "an MNS topic", KEYS, problems);
        SectionReader<TopicAttributes> reader = new SectionReader<>(section, TopicAttributes.class, requests, problems);
        int before = problems.count();
        Map<String, UnaryOperator<TopicDefinition>> changesByKey = reader.readEach(Map.of(), only -> only::applyTo);
        Map<String, String> tags = section.texts(TAGS);
        if (tags != null) {
            problems.check(section.location(TAGS), MnsException.class, () -> Tags.check(tags));
            changesByKey.put(TAGS, definition -> definition.withTags(tags));
        }
        List<Value> subscriptions = section.items(SUBSCRIPTIONS);
        String name = reader.name(Names::checkTopic);
        String account = reader.account(settings, accounts);
        TopicKey key = new TopicKey(
                Provider.ALIBABA, account == null ? "" : account, reader.region(settings), name == null ? "" : name);
        List<DeclaredSubscription> declared = DeclaredSubscription.readAll(subscriptions, key, requests, problems);
        return problems.count() > before || name == null || account == null
                ? null
                : new DeclaredTopic(
                        section.location(),
                        key,
                        reader.read(),
                        DeclaredValues.of(section, changesByKey.keySet()),
                        changesByKey,
                        declared);
    }

    @Override
    public String title() {
        return "MNS topic " + key.name();
    }

    @Override
    public DeclarationId id() {
        return DeclaredSubscription.RECONCILER.id(key);
    }

    /** The definition of a new topic. */
    TopicDefinition definition() {
        return Change.applyAll(changesByKey, attributes.definition());
    }

    /** For each edited key, how it changes a topic. */
    Map<String, UnaryOperator<TopicDefinition>> changesFor(Edits edits) {
        return edits.select(changesByKey, DeclaredTopic::reset);
    }

    private static UnaryOperator<TopicDefinition> reset(String key) {
        return key.equals(TAGS)
                ? topic -> topic.withTags(Map.of())
                : DeclaredValues.only(key, TopicAttributes.of(TopicAttributes.NONE.definition()))::applyTo;
    }

    void apply(TopicService topics, Reconciler reconciler) {
        reconciler.reconcile(
                this,
                () -> topics.find(key),
                () -> topics.create(key, definition()),
                (present, edits) -> Change.of(
                        present.definition(),
                        changesFor(edits),
                        DeclaredTopic::valueOf,
                        change -> topics.change(key, change)),
                MnsErrors::unavailable);
        Map<String, Subscription> applied =
                DeclaredSubscription.RECONCILER.apply(topics, key, this::definition, subscriptions, reconciler);
        for (DeclaredSubscription declared : subscriptions) {
            Stream.ofNullable(applied.get(declared.name()))
                    .forEach(present -> declared.reportUnchangeable(present, reconciler));
        }
    }

    private static @Nullable Object valueOf(TopicDefinition topic, String key) {
        return key.equals(TAGS) ? topic.tags() : FileEntry.component(TopicAttributes.of(topic), key);
    }
}
