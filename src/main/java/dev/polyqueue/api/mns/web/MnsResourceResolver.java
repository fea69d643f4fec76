package dev.polyqueue.api.mns.web;

import dev.polyqueue.api.mns.Names;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicHeader;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.dispatch.ApiCall;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PathVariable;

/**
 * Resolves a {@code @PathVariable} to the queue, topic or subscription that it names, or only to its key. Controllers
 * declare these before the body, because MNS reports an invalid name, a missing right or a missing resource before an
 * invalid body (contract section 1.12).
 */
@Component
class MnsResourceResolver extends MnsArgumentResolver {

    private final QueueService queues;
    private final TopicService topics;
    private final Map<Class<?>, Function<MnsCall, Object>> byType = Map.of(
            QueueKey.class, MnsResourceResolver::queueKey,
            Queue.class, this::queue,
            TopicKey.class, MnsResourceResolver::topicKey,
            TopicHeader.class, this::header,
            Topic.class, this::topic,
            Subscription.class, this::subscription);

    MnsResourceResolver(QueueService queues, TopicService topics) {
        this.queues = queues;
        this.topics = topics;
    }

    @Override
    boolean supports(MethodParameter parameter) {
        return parameter.hasParameterAnnotation(PathVariable.class) && byType.containsKey(parameter.getParameterType());
    }

    @Override
    Object resolve(MethodParameter parameter, MnsCall call) {
        return Objects.requireNonNull(byType.get(parameter.getParameterType())).apply(call);
    }

    @Override
    public void renewCopies(ApiCall call, @Nullable Object[] arguments) {
        if (call instanceof MnsCall mns) {
            for (int i = 0; i < arguments.length; i++) {
                if (arguments[i] instanceof Queue) {
                    arguments[i] = queue(mns);
                } else if (arguments[i] instanceof Topic) {
                    arguments[i] = topic(mns);
                }
            }
        }
    }

    private static QueueKey queueKey(MnsCall call) {
        return call.caller().queueKey(variable(call, "queueName"));
    }

    /** From the cache if possible. */
    private Queue queue(MnsCall call) {
        return queues.find(queueKey(call)).orElseThrow(MnsErrors::noQueue);
    }

    /** Also checks the name of a subscription, since all names are checked before anything is looked up. */
    private static TopicKey topicKey(MnsCall call) {
        TopicKey key = call.caller().topicKey(variable(call, "topicName"));
        String subscription = call.pathVariables().get("subscriptionName");
        if (subscription != null) {
            Names.checkSubscription(subscription);
        }
        return key;
    }

    /** From the cache if possible. */
    private Topic topic(MnsCall call) {
        return topics.findCached(topicKey(call)).orElseThrow(MnsErrors::noTopic);
    }

    private TopicHeader header(MnsCall call) {
        return topics.findHeader(topicKey(call)).orElseThrow(MnsErrors::noTopic);
    }

    private Subscription subscription(MnsCall call) {
        return topics.findSubscription(header(call), variable(call, "subscriptionName"))
                .orElseThrow(MnsErrors::noSubscription);
    }

    private static String variable(MnsCall call, String name) {
        return Objects.requireNonNull(call.pathVariables().get(name), name);
    }
}
