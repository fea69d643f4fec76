package dev.polyqueue.admin.console;

import dev.polyqueue.api.TopicActions;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.PushSender;
import dev.polyqueue.engine.topic.PushSender.Failure;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The APIs that have topics. */
@Component
@ConditionalOnConsole
class TopicApis {

    private final Map<Api, TopicActions> actions;
    private final Map<Provider, PushSender> senders;

    TopicApis(List<TopicActions> actions, List<PushSender> senders) {
        this.actions = actions.stream().collect(Collectors.toMap(TopicActions::api, each -> each));
        this.senders = senders.stream().collect(Collectors.toMap(PushSender::provider, each -> each));
    }

    /**
     * @param api null for SNS
     * @throws InvalidRequestException if it has no topics
     */
    TopicActions named(@Nullable String api) {
        String name = Objects.requireNonNullElse(api, Api.SNS.name());
        return actions.values().stream()
                .filter(each -> each.api().name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new InvalidRequestException("api must be SNS or MNS, not " + api));
    }

    TopicActions of(Topic topic) {
        return Objects.requireNonNull(actions.get(topic.key().provider().topicApi()));
    }

    /** Why the latest push from this server failed; empty if it did not. */
    Optional<Failure> latestFailure(Topic topic, Subscription subscription) {
        return Objects.requireNonNull(senders.get(topic.key().provider())).latestFailure(subscription);
    }
}
