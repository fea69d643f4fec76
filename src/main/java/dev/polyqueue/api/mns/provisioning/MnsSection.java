package dev.polyqueue.api.mns.provisioning;

import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.subscription.MnsSubscriptionService;
import dev.polyqueue.api.mns.xml.RequestReader;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.AccountMapping;
import dev.polyqueue.provisioning.ApiSection;
import dev.polyqueue.provisioning.ApiSection.Declarations;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import dev.polyqueue.provisioning.ApiSettings;
import dev.polyqueue.provisioning.DeclarationId;
import dev.polyqueue.provisioning.FileCheck;
import dev.polyqueue.provisioning.FileEntry;
import dev.polyqueue.provisioning.Reconciler;
import dev.polyqueue.provisioning.Reconciler.Change;
import jakarta.validation.Validation;
import jakarta.validation.Validator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hibernate.validator.messageinterpolation.ParameterMessageInterpolator;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** Reads the section {@code mns}: queues, and topics with their subscriptions, named as in the API. */
public final class MnsSection implements ApiSection {

    private static final String KEY = "mns";
    private static final String QUEUES = "queues";
    private static final String TOPICS = "topics";

    /** Files are read before Spring's validator exists. */
    private final Supplier<Validator> validator = SingletonSupplier.of(() -> Validation.byDefaultProvider()
            .configure()
            .messageInterpolator(new ParameterMessageInterpolator())
            .buildValidatorFactory()
            .getValidator());

    @Override
    public String key() {
        return KEY;
    }

    @Override
    public FileEntry write(@Nullable String account, EngineServices engine) {
        MnsSettings settings = engine.beans().getBean(MnsSettings.class);
        String owner = Objects.requireNonNullElse(account, settings.account());
        SectionWriter writer = new SectionWriter(settings, engine);
        return new FileEntry().putEntries(QUEUES, writer.queues(owner)).putEntries(TOPICS, writer.topics(owner));
    }

    @Override
    public Declarations read(List<Value> parts, ApiSettings apis, AccountMapping accounts, Problems problems) {
        MnsSettings settings = apis.get(MnsSettings.PREFIX, MnsSettings.class);
        Map<QueueKey, DeclaredQueue> queues = new LinkedHashMap<>();
        Map<TopicKey, DeclaredTopic> topics = new LinkedHashMap<>();
        for (Value part : parts) {
            RequestReader requests = new RequestReader(validator.get(), settings.strictRetention());
            Section section = new Section(part, KEY, List.of(QUEUES, TOPICS), problems);
            for (Value value : section.items(QUEUES)) {
                DeclaredQueue queue = DeclaredQueue.read(value, settings, accounts, requests, problems);
                if (queue != null) {
                    String what = "the queue " + queue.key().name() + " in this account and region";
                    problems.addUnique(queues, queue.key(), queue, what);
                }
            }
            for (Value value : section.items(TOPICS)) {
                DeclaredTopic topic = DeclaredTopic.read(value, settings, accounts, requests, problems);
                if (topic != null) {
                    String what = "the topic " + topic.key().name() + " in this account and region";
                    problems.addUnique(topics, topic.key(), topic, what);
                }
            }
        }
        MnsDeclarations declarations = new MnsDeclarations(queues, topics);
        declarations.checkSizes(_ -> Optional.empty(), _ -> Optional.empty(), problems);
        return declarations;
    }

    @Override
    public void removeDropped(EngineServices engine, Reconciler reconciler) {
        DeclaredSubscription.RECONCILER.removeDropped(engine.topics(), reconciler);
    }

    @Override
    public Function<DeclarationId, Optional<String>> titleFinder(EngineServices engine) {
        Function<DeclarationId, Optional<String>> inTopics =
                DeclaredSubscription.RECONCILER.titleFinder(engine.topics());
        return id -> DeclaredQueue.titleIfExists(engine.queues(), id).or(() -> inTopics.apply(id));
    }

    /** The declared queues and topics. */
    private record MnsDeclarations(Map<QueueKey, DeclaredQueue> queues, Map<TopicKey, DeclaredTopic> topics)
            implements Declarations {

        @Override
        public Stream<Declared> objects() {
            return Stream.concat(
                    queues.values().stream(),
                    topics.values().stream()
                            .flatMap(topic -> Stream.concat(Stream.of(topic), topic.subscriptions().stream())));
        }

        @Override
        public Stream<QueueKey> subscribableQueues() {
            return queues.keySet().stream();
        }

        @Override
        public Stream<QueueReference> subscribedQueues() {
            return topics.values().stream()
                    .flatMap(topic -> topic.subscriptions().stream())
                    .flatMap(DeclaredSubscription::subscribedQueue);
        }

        @Override
        public void check(FileCheck check) {
            Problems problems = check.problems();
            Function<Location, Predicate<QueueKey>> exists = location ->
                    key -> queues.containsKey(key) || check.queue(key).isPresent() || check.assumes(location, key);
            queues.values().forEach(queue -> queue.checkPolicy(exists.apply(queue.policyLocation()), problems));
            checkSizes(
                    key -> check.queue(key).map(queue -> edited(queue, check)),
                    key -> check.topic(key).map(topic -> edited(topic, check)),
                    problems);
            topics.values().stream()
                    .flatMap(topic -> topic.subscriptions().stream())
                    .forEach(each -> each.checkDeadLetterQueue(exists.apply(each.policyLocation()), problems));
        }

        private QueueDefinition edited(Queue present, FileCheck check) {
            DeclaredQueue queue = queues.get(present.key());
            return queue == null
                    ? present.definition()
                    : Change.applyAll(queue.changesFor(check.editsOf(queue)), present.definition());
        }

        private TopicDefinition edited(Topic present, FileCheck check) {
            DeclaredTopic topic = Objects.requireNonNull(topics.get(present.key()));
            return Change.applyAll(topic.changesFor(check.editsOf(topic)), present.definition());
        }

        /**
         * Checks that subscribed queues accept messages as large as their topics do.
         *
         * @param presentQueues finds the definitions of existing queues
         * @param presentTopics finds the definitions of existing topics
         */
        void checkSizes(
                Function<QueueKey, Optional<QueueDefinition>> presentQueues,
                Function<TopicKey, Optional<TopicDefinition>> presentTopics,
                Problems problems) {
            for (DeclaredTopic topic : topics.values()) {
                TopicDefinition definition = presentTopics
                        .apply(topic.key())
                        .map(topic.attributes()::applyTo)
                        .orElseGet(topic.attributes()::definition);
                for (DeclaredSubscription subscription : topic.subscriptions()) {
                    String name = subscription.draft().endpoint().queue();
                    if (name != null) {
                        QueueKey key = topic.key().queue(name);
                        Optional<QueueDefinition> queue = after(key, presentQueues.apply(key));
                        problems.check(
                                subscription.endpointLocation(),
                                MnsException.class,
                                () -> MnsSubscriptionService.checkSize(
                                        definition, queue.map(QueueDefinition::settings)));
                    }
                }
            }
        }

        /** The definition of a queue after the declarations are applied; empty if there is no such queue. */
        private Optional<QueueDefinition> after(QueueKey key, Optional<QueueDefinition> before) {
            DeclaredQueue queue = queues.get(key);
            return queue == null
                    ? before
                    : Optional.of(before.map(queue::applyTo).orElseGet(queue::definition));
        }

        @Override
        public void apply(EngineServices engine, Reconciler reconciler, Problems problems) {
            for (DeclaredQueue queue : queues.values()) {
                problems.check(queue.location(), MnsException.class, () -> queue.apply(engine, reconciler));
            }
            for (DeclaredTopic topic : topics.values()) {
                problems.check(topic.location(), MnsException.class, () -> topic.apply(engine.topics(), reconciler));
            }
        }
    }
}
