package dev.polyqueue.engine.message;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the consumer groups that a message goes to. Caches compiled filters. */
final class Recipients {

    private record Filter(Provider provider, String text) {}

    private static final int MAX_CACHED_FILTERS = 10_000;

    private final Map<Provider, AttributeFilter.Language> languages;
    private final LoadingCache<Filter, AttributeFilter> compiled = Caffeine.newBuilder()
            .maximumSize(MAX_CACHED_FILTERS)
            .executor(Runnable::run)
            .build(this::compile);

    /** @param languages the filter language of each provider that has one */
    Recipients(List<AttributeFilter.Language> languages) {
        this.languages = languages.stream()
                .collect(Collectors.toUnmodifiableMap(AttributeFilter.Language::provider, language -> language));
    }

    /** The enabled consumer groups whose filter selects the message, in the order of the queue's consumer groups. */
    List<ConsumerGroup> of(Queue queue, NewMessage message) {
        List<ConsumerGroup> consumerGroups = queue.allConsumerGroups();
        if (consumerGroups.size() == 1
                && consumerGroups.get(0).enabled()
                && consumerGroups.get(0).filter() == null) {
            return consumerGroups;
        }
        List<ConsumerGroup> chosen = new ArrayList<>(consumerGroups.size());
        for (ConsumerGroup consumerGroup : consumerGroups) {
            if (consumerGroup.enabled() && filter(queue, consumerGroup).selects(message.attributes())) {
                chosen.add(consumerGroup);
            }
        }
        return chosen;
    }

    private AttributeFilter filter(Queue queue, ConsumerGroup consumerGroup) {
        if (consumerGroup.filter() == null) {
            return AttributeFilter.ALL;
        }
        return compiled.get(new Filter(queue.key().provider(), consumerGroup.filter()));
    }

    private AttributeFilter compile(Filter filter) {
        AttributeFilter.Language language = languages.get(filter.provider());
        if (language == null) {
            throw new IllegalStateException("provider " + filter.provider() + " has no filter language");
        }
        return language.compile(filter.text());
    }
}
