package dev.polyqueue.api.aws.lambda.invoke;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.api.aws.lambda.FunctionArn;
import dev.polyqueue.engine.function.EventSourceMapping;
import dev.polyqueue.engine.function.FunctionKey;
import dev.polyqueue.engine.function.FunctionRegistry;
import dev.polyqueue.engine.function.Functions;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicService;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Tells which functions are still in use. The default endpoint serves any name, so a function that was never declared
 * lasts as long as a mapping or a subscription names it.
 */
@Component
public class FunctionUsage {

    private static final int MAX_FUNCTIONS = 10_000;

    private final FunctionRegistry registry;

    /** Looked up late, because topics depend on the code that invokes functions. */
    private final ObjectProvider<TopicService> topics;

    /** The topic that last invoked each function, which saves a search through all topics. */
    private final Cache<FunctionKey, TopicKey> lastTopics = Caffeine.newBuilder()
            .maximumSize(MAX_FUNCTIONS)
            .executor(Runnable::run)
            .build();

    FunctionUsage(FunctionRegistry registry, ObjectProvider<TopicService> topics) {
        this.registry = registry;
        this.topics = topics;
    }

    public void noteSubscription(FunctionKey function, TopicKey topic) {
        lastTopics.put(function, topic);
    }

    /** A test for the current state. It reads the database only for a topic that has changed. */
    Predicate<FunctionKey> inUse() {
        Functions functions = registry.current();
        Set<FunctionKey> mapped =
                functions.mappings().stream().map(EventSourceMapping::function).collect(Collectors.toSet());
        return function ->
                functions.byKey().containsKey(function) || mapped.contains(function) || isSubscribed(function);
    }

    private boolean isSubscribed(FunctionKey function) {
        return Stream.ofNullable(lastTopics.getIfPresent(function))
                .flatMap(key -> topics.getObject().findCached(key).stream())
                .flatMap(topic -> topic.subscriptions().stream())
                .flatMap(subscription ->
                        FunctionArn.parse(subscription.endpoint().address()).stream())
                .anyMatch(arn -> arn.name().equals(function.name()));
    }
}
