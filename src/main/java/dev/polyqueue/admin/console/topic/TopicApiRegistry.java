package dev.polyqueue.admin.console.topic;

import dev.polyqueue.api.TopicAdminAdapter;
import dev.polyqueue.engine.queue.Api;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Finds the API-specific beans for a topic. */
@Component
@ConditionalOnConsole
public class TopicApiRegistry {

    private final Map<Api, TopicAdminAdapter> actions;

    TopicApiRegistry(List<TopicAdminAdapter> actions) {
        this.actions = actions.stream().collect(Collectors.toMap(TopicAdminAdapter::api, each -> each));
    }

    TopicAdminAdapter of(Provider provider) {
        return Objects.requireNonNull(actions.get(provider.topicApi()));
    }

    public TopicAdminAdapter of(Topic topic) {
        return of(topic.key().provider());
    }
}
