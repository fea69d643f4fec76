package dev.polyqueue.api.mns.management;

import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.error.ManagementErrors;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.topic.MnsTopicService;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicHeader;
import dev.polyqueue.engine.topic.TopicListing;
import dev.polyqueue.engine.topic.TopicService;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/** Translates the topic actions to calls of {@link MnsTopicService}, which enforces the rules. */
@Service
class TopicManagementService {

    private final MnsTopicService rules;
    private final TopicService topics;

    TopicManagementService(MnsTopicService rules, TopicService topics) {
        this.rules = rules;
        this.topics = topics;
    }

    void create(MnsCaller caller, CreateTopicRequest request, TopicSettingsRequest settings) {
        TopicKey key = caller.topicKey(request.topicName());
        if (request.topicType() == TopicType.FIFO) {
            throw ManagementErrors.fifoTopic();
        }
        rules.create(key, settings.attributes(), TagParameter.toMap(request.tag()));
    }

    void setAttributes(MnsCaller caller, String name, TopicSettingsRequest settings) {
        rules.setAttributes(caller.topicKey(name), settings.attributes());
    }

    /** @throws MnsException if the caller may not use the topic, or it does not exist */
    TopicHeader find(MnsCaller caller, String name) {
        return topics.findHeader(caller.topicKey(name)).orElseThrow(MnsErrors::noTopic);
    }

    TopicData get(MnsCaller caller, String name) {
        return data(caller, List.of(find(caller, name))).getFirst();
    }

    void delete(MnsCaller caller, String name) {
        rules.delete(caller.topicKey(name));
    }

    Page<TopicData> list(MnsCaller caller, ListTopicRequest request, PageRequest wanted) {
        Stream<TopicHeader> all = request.topicType() == TopicType.FIFO
                ? Stream.empty()
                : all(caller, Objects.requireNonNullElse(request.topicName(), ""));
        Page<TopicHeader> page = wanted.select(all.filter(
                topic -> TagParameter.matchAll(request.tag(), topic.definition().tags())));
        return page.withData(data(caller, page.pageData()));
    }

    /** The topics that the caller may use, sorted by name. */
    Stream<TopicHeader> all(MnsCaller caller, String prefix) {
        Account account = caller.account();
        return PageRequest.all(
                caller,
                (after, limit) -> topics.list(
                        new TopicListing(Provider.ALIBABA, account.id(), account.region(), prefix, after, limit)),
                topic -> topic.key().name());
    }

    private List<TopicData> data(MnsCaller caller, List<TopicHeader> found) {
        Map<Long, Long> counts = topics.messageCounts(found);
        return found.stream()
                .map(topic -> TopicData.of(caller, topic, counts.getOrDefault(topic.id(), 0L)))
                .toList();
    }
}
