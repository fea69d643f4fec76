package dev.polyqueue.engine.message.service;

import dev.polyqueue.engine.message.AttributeFilter;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.RoutedMessage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the consumer groups that a message goes to. */
final class Recipients {

    private final Map<Provider, AttributeFilter.Language> languages;

    /** @param languages the filter language of each provider that has one */
    Recipients(List<AttributeFilter.Language> languages) {
        this.languages = languages.stream()
                .collect(Collectors.toUnmodifiableMap(AttributeFilter.Language::provider, language -> language));
    }

    RoutedMessage route(SendRequest request, NewMessage message) {
        ConsumerGroup only = request.recipient();
        List<ConsumerGroup> recipients = only == null ? of(request.queue(), message) : List.of(only);
        return new RoutedMessage(request.queue(), message, recipients, only != null, request.attempts(), null);
    }

    /** The enabled consumer groups whose filter selects the message, in the order of the queue's consumer groups. */
    List<ConsumerGroup> of(Queue queue, NewMessage message) {
        List<ConsumerGroup> consumerGroups = queue.allConsumerGroups();
        if (consumerGroups.size() == 1
                && consumerGroups.getFirst().enabled()
                && consumerGroups.getFirst().filter() == null) {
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
        Provider provider = queue.key().provider();
        AttributeFilter.Language language = languages.get(provider);
        if (language == null) {
            throw new IllegalStateException("provider " + provider + " has no filter language");
        }
        return language.compile(consumerGroup.filter());
    }
}
