package dev.polyqueue.api.mns.topic;

import dev.polyqueue.api.mns.Creation;
import dev.polyqueue.api.mns.Digest;
import dev.polyqueue.api.mns.Ids;
import dev.polyqueue.api.mns.Listing;
import dev.polyqueue.api.mns.MnsCaller;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.api.mns.error.MnsException;
import dev.polyqueue.api.mns.message.MessageContent;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.topic.Publication;
import dev.polyqueue.engine.topic.Publisher;
import dev.polyqueue.engine.topic.Topic;
import dev.polyqueue.engine.topic.Topic.TopicDefinition;
import dev.polyqueue.engine.topic.Topic.TopicKey;
import dev.polyqueue.engine.topic.TopicHeader;
import dev.polyqueue.engine.topic.TopicListing;
import dev.polyqueue.engine.topic.TopicService;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.springframework.stereotype.Service;
import org.springframework.util.StringUtils;

/**
 * Manages topics by the rules of MNS, and publishes to them. Each method makes at most one change, in a transaction of
 * {@link TopicService} or {@link Publisher}.
 */
@Service
public class MnsTopicService {

    private final TopicService topics;
    private final Publisher publisher;

    MnsTopicService(TopicService topics, Publisher publisher) {
        this.topics = topics;
        this.publisher = publisher;
    }

    /** @throws MnsException if the topic exists with other attributes */
    public Creation create(TopicKey key, TopicAttributes attributes) {
        return create(key, attributes, Map.of());
    }

    /**
     * Creates a topic with tags. If it exists, its tags are neither compared nor changed.
     *
     * @throws MnsException if the topic exists with other attributes
     */
    public Creation create(TopicKey key, TopicAttributes attributes, Map<String, String> tags) {
        TopicDefinition wanted = attributes.definition().withTags(tags);
        return Creation.of(() -> {
            if (topics.create(key, wanted).isPresent()) {
                return Optional.of(Creation.CREATED);
            }
            return topics.findHeader(key).map(existing -> {
                if (!existing.definition().withTags(tags).equals(wanted)) {
                    throw MnsErrors.topicExists();
                }
                return Creation.EXISTED;
            });
        });
    }

    public void setAttributes(TopicKey key, TopicAttributes attributes) {
        if (topics.change(key, attributes::applyTo).isEmpty()) {
            throw MnsErrors.noTopic();
        }
    }

    TopicMeta getAttributes(TopicKey key) {
        TopicHeader topic = topics.findHeader(key).orElseThrow(MnsErrors::noTopic);
        return TopicMeta.of(null, topic, topics.messageCounts(List.of(topic)).getOrDefault(topic.id(), 0L));
    }

    public void delete(TopicKey key) {
        topics.delete(key);
    }

    /** Lists the topics that the caller may use. */
    ListTopicResponse list(MnsCaller caller, Listing listing) {
        if (listing.withMeta()) {
            List<TopicHeader> found = find(caller, listing, topics::list, MnsTopicService::name);
            List<TopicHeader> page = listing.page(found);
            Map<Long, Long> counts = topics.messageCounts(page);
            return new ListTopicResponse(
                    page.stream()
                            .<ListedTopic>map(topic -> TopicMeta.of(
                                    caller.topicUrl(name(topic)), topic, counts.getOrDefault(topic.id(), 0L)))
                            .toList(),
                    listing.nextMarker(found, MnsTopicService::name));
        }
        List<String> names = find(caller, listing, topics::listNames, Function.identity());
        return new ListTopicResponse(
                listing.page(names).stream()
                        .<ListedTopic>map(name -> new TopicSummary(caller.topicUrl(name), name))
                        .toList(),
                listing.nextMarker(names, Function.identity()));
    }

    private static <T> List<T> find(
            MnsCaller caller, Listing listing, Function<TopicListing, List<T>> read, Function<T, String> name) {
        Account account = caller.account();
        return caller.rights()
                .select(
                        listing.after(),
                        listing.lookupLimit(),
                        (after, limit) -> read.apply(new TopicListing(
                                Provider.ALIBABA, account.id(), account.region(), listing.prefix(), after, limit)),
                        name);
    }

    /** @param origin the server's URL, for the links in pushed messages */
    public CompletableFuture<PublishMessageResponse> publish(
            Topic topic, PublishMessageRequest request, String origin) {
        MessageContent content = request.content();
        String tag = StringUtils.hasLength(request.messageTag()) ? request.messageTag() : null;
        return publisher
                .publishByTag(topic, () -> topics.find(topic.key()).orElseThrow(MnsErrors::noTopic), current -> {
                    content.checkSize(current.definition().maximumMessageSize());
                    return new Publication.Draft(content.body(), content.attributes(), tag, origin);
                })
                .thenApply(published -> new PublishMessageResponse(
                        Ids.ofMessage(published.id()),
                        Digest.of(content.body()),
                        MessageContent.messageGroupId(content.attributes())));
    }

    private static String name(TopicHeader topic) {
        return topic.key().name();
    }
}
