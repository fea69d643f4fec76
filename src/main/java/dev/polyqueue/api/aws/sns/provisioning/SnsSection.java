package dev.polyqueue.api.aws.sns.provisioning;

import dev.polyqueue.api.aws.AwsSettings;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.lambda.EndpointResolver;
import dev.polyqueue.api.aws.lambda.LambdaSettings;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.platform.http.AccessControl;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the section {@code sns}: topics with attributes, tags and subscriptions, named as in the API. Accounts and
 * regions default to those in {@code polyqueue.aws.*}.
 */
public final class SnsSection implements ApiSection {

    private static final String KEY = "sns";
    private static final String TOPICS = "topics";

    @Override
    public String key() {
        return KEY;
    }

    @Override
    public FileEntry write(@Nullable String account, EngineServices engine) {
        AwsSettings settings = engine.beans().getBean(AwsSettings.class);
        String owner = Objects.requireNonNullElse(account, settings.account());
        AccessControl access = engine.beans().getBean(AccessControl.class);
        return new FileEntry().putEntries(TOPICS, new TopicWriter(settings, engine.topics(), access).write(owner));
    }

    @Override
    public Declarations read(List<Value> parts, ApiSettings apis, AccountMapping accounts, Problems problems) {
        AwsSettings settings = apis.get(AwsSettings.PREFIX, AwsSettings.class);
        Map<TopicKey, DeclaredTopic> topics = new LinkedHashMap<>();
        for (Value part : parts) {
            for (Value value : new Section(part, KEY, List.of(TOPICS), problems).items(TOPICS)) {
                DeclaredTopic topic = TopicReader.read(value, settings, accounts, problems);
                DeclaredTopic first = topic == null ? null : topics.get(topic.key());
                if (topic != null && first != null && first.canMergeWith(topic)) {
                    topics.put(topic.key(), first.mergeWith(topic));
                } else if (topic != null) {
                    String what = "the topic " + topic.key().name() + " in this account and region";
                    problems.addUnique(topics, topic.key(), topic, what);
                }
            }
        }
        LambdaSettings lambda = apis.get(LambdaSettings.PREFIX, LambdaSettings.class);
        return new SnsDeclarations(List.copyOf(topics.values()), lambda.endpoint() != null);
    }

    @Override
    public void removeDropped(EngineServices engine, Reconciler reconciler) {
        DeclaredSubscription.RECONCILER.removeDropped(engine.topics(), reconciler);
    }

    @Override
    public Function<DeclarationId, Optional<String>> titleFinder(EngineServices engine) {
        return DeclaredSubscription.RECONCILER.titleFinder(engine.topics());
    }

    /** @param hasDefaultEndpoint whether even a function that nobody has declared has an endpoint */
    private record SnsDeclarations(List<DeclaredTopic> topics, boolean hasDefaultEndpoint) implements Declarations {

        @Override
        public Declarations withOwnQueues(OwnQueues queues) {
            return new SnsDeclarations(
                    topics.stream().map(topic -> topic.withOwnQueues(queues)).toList(), hasDefaultEndpoint);
        }

        @Override
        public Stream<Declared> objects() {
            return topics.stream().flatMap(topic -> Stream.concat(Stream.of(topic), topic.subscriptions().stream()));
        }

        @Override
        public Stream<QueueReference> subscribedQueues() {
            return topics.stream()
                    .flatMap(topic -> topic.subscriptions().stream())
                    .flatMap(each ->
                            each.access().queues().stream().map(queue -> new QueueReference(each.location(), queue)));
        }

        @Override
        public void check(FileCheck check) {
            Predicate<FunctionKey> hasEndpoint = function -> hasDefaultEndpoint
                    || check.declares(function)
                    || check.service(EndpointResolver.class)
                            .flatMap(endpoints -> endpoints.find(function))
                            .isPresent();
            for (DeclaredTopic topic : topics) {
                topic.check(check);
                topic.subscriptions().forEach(subscription -> subscription.checkFunction(hasEndpoint, check));
            }
        }

        @Override
        public void apply(EngineServices engine, Reconciler reconciler, Problems problems) {
            for (DeclaredTopic topic : topics) {
                problems.check(topic.location(), AwsException.class, () -> topic.apply(engine, reconciler));
            }
        }
    }
}
