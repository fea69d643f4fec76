package dev.polyqueue.api.mns.provisioning;

import dev.polyqueue.api.mns.Names;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.subscription.MnsSubscriptionService;
import dev.polyqueue.api.mns.subscription.NotifyStrategy;
import dev.polyqueue.api.mns.subscription.SubscribeRequest;
import dev.polyqueue.api.mns.subscription.SubscriptionAttributes;
import dev.polyqueue.api.mns.subscription.SubscriptionDlqPolicy;
import dev.polyqueue.api.mns.xml.RequestReader;
import dev.polyqueue.api.mns.xml.XmlBinder;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Subscription.Endpoint;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.platform.push.HttpAddress;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.ApiSection.QueueReference;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.DeclaredEndpoint;
import dev.polyqueue.provisioning.DeclaredValues;
import dev.polyqueue.provisioning.Difference;
import dev.polyqueue.provisioning.Edits;
import dev.polyqueue.provisioning.FileEntry;
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import dev.polyqueue.provisioning.SubscriptionReconciler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A subscription that a queue file or a console request declares.
 *
 * @param formatLocation the location of the format, or of the subscription if it has none
 * @param draft the subscription, with defaults for omitted keys
 * @param changesByKey for each key in the file, how it changes a subscription
 */
record DeclaredSubscription(
        Location location,
        Location endpointLocation,
        Location formatLocation,
        Location policyLocation,
        TopicKey topic,
        Subscription.Draft draft,
        Map<String, Value> values,
        Map<String, UnaryOperator<Subscription.Definition>> changesByKey)
        implements SubscriptionReconciler.Subscriber {

    static final SubscriptionReconciler RECONCILER = new SubscriptionReconciler(
            Provider.ALIBABA,
            DeclarationId.MNS_TOPIC,
            Subscription::name,
            (topic, subscription) -> title(topic, subscription.name()),
            MnsErrors::noTopic);

    static final String ENDPOINT = "Endpoint";
    static final String FORMAT = "NotifyContentFormat";
    private static final String POLICY = SubscriptionDlqPolicy.KEY;
    private static final String CREATE_AGAIN = "; delete the subscription and apply the file again to recreate it";
    private static final List<String> KEYS = Stream.of(
                    List.of(SectionReader.NAME), XmlBinder.elementNames(SubscribeRequest.class), List.of(POLICY))
            .flatMap(List::stream)
            .toList();
    private static final SubscriptionAttributes DEFAULTS = new SubscriptionAttributes(NotifyStrategy.BACKOFF_RETRY, "");
    /** A placeholder for the required endpoint, so that the other keys can be checked one at a time. */
    private static final Map<String, String> ANY_ENDPOINT = Map.of(ENDPOINT, "mail:directmail:x");

    /** Reads the subscriptions of a topic. Invalid ones are added to the problems and left out. */
    static List<DeclaredSubscription> readAll(
            List<Value> values, TopicKey topic, RequestReader requests, Problems problems) {
        Map<String, DeclaredSubscription> subscriptions = new LinkedHashMap<>();
        for (Value value : values) {
            DeclaredSubscription subscription = read(value, topic, requests, problems);
            if (subscription != null) {
                String name = subscription.draft.name();
                problems.addUnique(subscriptions, name, subscription, "the subscription " + name + " to this topic");
            }
        }
        return List.copyOf(subscriptions.values());
    }

    /** Returns null if the subscription is invalid. */
    static @Nullable DeclaredSubscription read(Value value, TopicKey topic, RequestReader requests, Problems problems) {
        Section section = new Section(value, "an MNS subscription", KEYS, problems);
        SectionReader<SubscribeRequest> reader =
                new SectionReader<>(section, SubscribeRequest.class, requests, problems);
        int before = problems.count();
        Map<String, UnaryOperator<Subscription.Definition>> changesByKey = reader.readEach(ANY_ENDPOINT, only -> {
            only.toDraft("any"); // checks the endpoint
            return only.attributes()::applyTo;
        });
        SubscriptionDlqPolicy policy = readPolicy(section, problems);
        if (policy != null) {
            changesByKey.put(POLICY, policy::applyTo);
        }
        String name = reader.name(Names::checkSubscription);
        DeclaredEndpoint.refuseIfMasked(section.requiredText(ENDPOINT), section.location(ENDPOINT), problems);
        return name == null || problems.count() > before
                ? null
                : new DeclaredSubscription(
                        section.location(),
                        section.location(ENDPOINT),
                        section.location(FORMAT),
                        section.location(POLICY),
                        topic,
                        reader.read().toDraft(name).withDeadLetterQueue(policy == null ? null : policy.queue()),
                        DeclaredValues.of(section, changesByKey.keySet()),
                        changesByKey);
    }

    /**
     * Changes to an existing subscription.
     *
     * @param policy null to keep the present one
     */
    record Changes(
            SubscriptionAttributes attributes, @Nullable SubscriptionDlqPolicy policy) {}

    /** Returns null if an attribute is invalid. */
    static @Nullable Changes readChanges(Value value, RequestReader requests, Problems problems) {
        Section section = new Section(value, "an MNS subscription", KEYS, problems);
        SectionReader<SubscriptionAttributes> reader =
                new SectionReader<>(section, SubscriptionAttributes.class, requests, problems);
        SubscriptionAttributes attributes = problems.check(section.location(), MnsException.class, () -> reader.read());
        SubscriptionDlqPolicy policy = readPolicy(section, problems);
        return attributes == null ? null : new Changes(attributes, policy);
    }

    private static @Nullable SubscriptionDlqPolicy readPolicy(Section section, Problems problems) {
        Value value = section.value(POLICY);
        if (value == null) {
            return null;
        }
        if (value.isEmptyText()) {
            return new SubscriptionDlqPolicy(null);
        }
        int before = problems.count();
        Map<String, String> members =
                new Section(value, "a subscription's DlqPolicy", SubscriptionDlqPolicy.MEMBERS, problems).texts();
        return problems.count() > before
                ? null
                : problems.check(
                        section.location(POLICY), MnsException.class, () -> SubscriptionDlqPolicy.read(members));
    }

    /** Empty if the endpoint is not a queue. */
    Stream<QueueReference> subscribedQueue() {
        return Stream.ofNullable(draft.endpoint().queue())
                .map(name -> new QueueReference(endpointLocation, topic.queue(name)));
    }

    /** @param exists tells whether a queue exists after the file is applied */
    void checkDeadLetterQueue(Predicate<QueueKey> exists, Problems problems) {
        String queue = draft.definition().deadLetterQueue();
        if (queue != null) {
            problems.check(
                    policyLocation,
                    MnsException.class,
                    () -> MnsSubscriptionService.checkDeadLetterQueue(
                            draft.endpoint(), queue, exists.test(topic.queue(queue))));
        }
    }

    @Override
    public String name() {
        return draft.name();
    }

    @Override
    public DeclarationId id() {
        return RECONCILER.id(topic).child(name());
    }

    @Override
    public String title() {
        return title(topic, name());
    }

    private static String title(TopicKey topic, String name) {
        return "MNS subscription " + name + " to " + topic.name();
    }

    @Override
    public Subscription.Draft draft(TopicDefinition definition) {
        return draft;
    }

    /** An endpoint cannot be changed, so a subscription that a named file has moved is created anew. */
    @Override
    public boolean replaces(Subscription existing, Edits edits) {
        return !edits.isUnnamed() && edits.changedInOwnFile(ENDPOINT) && !isSame(existing.endpoint(), draft.endpoint());
    }

    @Override
    public Subscription.Definition applyTo(Subscription existing, TopicDefinition definition, Edits edits) {
        return Change.applyAll(changesFor(edits), existing.definition());
    }

    @Override
    public List<Difference> differences(Subscription existing, TopicDefinition definition, Edits edits) {
        return Change.differences(existing.definition(), changesFor(edits), (changed, key) -> {
            Subscription shown = new Subscription(0, name(), existing.endpoint(), existing.format(), changed, 0, 0);
            return key.equals(POLICY)
                    ? changed.deadLetterQueue()
                    : FileEntry.component(SubscribeRequest.of(shown), key);
        });
    }

    private Map<String, UnaryOperator<Subscription.Definition>> changesFor(Edits edits) {
        return edits.select(changesByKey, DeclaredSubscription::reset);
    }

    private static UnaryOperator<Subscription.Definition> reset(String key) {
        return key.equals(POLICY)
                ? new SubscriptionDlqPolicy(null)::applyTo
                : DeclaredValues.only(key, DEFAULTS)::applyTo;
    }

    /** Reports if the endpoint or format differs, which cannot be changed. */
    void reportUnchangeable(Subscription present, Reconciler reconciler) {
        if (!isSame(present.endpoint(), draft.endpoint())) {
            String change = HttpAddress.withoutSecrets(present.endpoint().address()) + " and cannot be changed to "
                    + HttpAddress.withoutSecrets(draft.endpoint().address());
            String note = reconciler.changes().editsOf(this).isUnnamed()
                    ? ". For later edits to do that, " + Edits.ADD_A_NAME
                    : "";
            reconciler.reportImpossible(endpointLocation, this, "Endpoint is " + change + CREATE_AGAIN + note);
        }
        if (changesByKey.containsKey(FORMAT) && !present.format().equals(draft.format())) {
            String change = present.format() + " and cannot be changed to " + draft.format();
            reconciler.reportImpossible(formatLocation, this, "NotifyContentFormat is " + change + CREATE_AGAIN);
        }
    }

    /** Compares queues by name only, because the region and account in their endpoints are ignored. */
    private static boolean isSame(Endpoint one, Endpoint other) {
        String queue = one.queue();
        return queue == null ? one.equals(other) : queue.equals(other.queue());
    }
}
