package dev.polyqueue.api.aws.sns.publish;

import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.TopicAdminAdapter.Accepted;
import dev.polyqueue.api.TopicMessage;
import dev.polyqueue.api.aws.AwsCaller;
import dev.polyqueue.api.aws.BatchResultErrorEntry;
import dev.polyqueue.api.aws.Limits;
import dev.polyqueue.api.aws.MessageIds;
import dev.polyqueue.api.aws.error.AwsException;
import dev.polyqueue.api.aws.filter.FilterDeadline;
import dev.polyqueue.api.aws.protocol.Blobs;
import dev.polyqueue.api.aws.sns.SnsError;
import dev.polyqueue.api.aws.sns.SnsSettings;
import dev.polyqueue.api.aws.sns.SnsTopicFinder;
import dev.polyqueue.api.aws.sns.TopicArn;
import dev.polyqueue.api.aws.sns.delivery.SnsMessage;
import dev.polyqueue.api.aws.sns.delivery.Subscribers;
import dev.polyqueue.engine.topic.DeduplicationId;
import dev.polyqueue.engine.topic.Published;
import dev.polyqueue.engine.topic.Publisher;
import dev.polyqueue.engine.topic.Subscription;
import dev.polyqueue.engine.topic.Topic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.springframework.stereotype.Service;

/**
 * Checks messages by the rules of SNS, chooses their subscribers, and hands them to the {@link Publisher} for one
 * commit.
 */
@Service
public class SnsPublishService {

    private static final int MAX_ENTRY_ID_LENGTH = 80;
    private static final Pattern ENTRY_ID = Pattern.compile("[A-Za-z0-9_-]+");

    private final SnsTopicFinder finder;
    private final Publisher publisher;
    private final SnsSettings settings;
    private final SnsSmsService sms;
    private final AttributeWarning attributeWarning;

    SnsPublishService(
            SnsTopicFinder finder,
            Publisher publisher,
            SnsSettings settings,
            SnsSmsService sms,
            AttributeWarning attributeWarning) {
        this.sms = sms;
        this.finder = finder;
        this.publisher = publisher;
        this.settings = settings;
        this.attributeWarning = attributeWarning;
    }

    CompletableFuture<PublishResult> publish(PublishRequest request, AwsCaller caller) {
        String phoneNumber = request.phoneNumber();
        if (phoneNumber != null && request.topicArn() == null && request.targetArn() == null) {
            return CompletableFuture.completedFuture(sms.publish(phoneNumber, request, caller));
        }
        String parameter = request.topicArn() != null ? "TopicArn" : "TargetArn";
        String arn = target(request);
        return publish(
                        finder.find(arn, parameter, caller),
                        () -> finder.findWhole(arn, parameter, caller),
                        topic -> List.of(MessageRules.check(topic, request, caller)))
                .thenApply(results -> results.getFirst());
    }

    /**
     * Publishes a message from the console.
     *
     * @param topic was read from the database for this request
     * @throws AwsException if the message is not valid for the topic
     */
    public CompletableFuture<Accepted> publish(Topic topic, TopicMessage message, String origin) {
        Map<String, MessageAttributeValue> attributes = new LinkedHashMap<>();
        for (OutgoingMessage.Attribute attribute : message.content().attributes()) {
            String type = Objects.requireNonNullElse(attribute.type(), "String");
            String value = Objects.toString(attribute.value(), "");
            attributes.put(
                    Objects.toString(attribute.name(), ""),
                    type.startsWith("Binary")
                            ? new MessageAttributeValue(type, null, Blobs.decode(value, "BinaryValue"))
                            : new MessageAttributeValue(type, value, null));
        }
        PublishRequest request = new PublishRequest(
                null,
                null,
                null,
                Objects.toString(message.body(), ""),
                message.subject(),
                null,
                attributes,
                message.messageGroup(),
                message.deduplicationId());
        List<SnsMessage> messages = List.of(MessageRules.check(topic, request, null, origin));
        return publisher
                .publish(topic, () -> topic, _ -> entries(topic, messages))
                .thenApply(List::getFirst)
                .thenApply(published -> new Accepted(MessageIds.messageId(published.id()), published.duplicate()));
    }

    private static String target(PublishRequest request) {
        if (request.topicArn() != null) {
            return request.topicArn();
        }
        String target = request.targetArn();
        if (target == null) {
            throw SnsError.MISSING_ARN.exception("TopicArn or TargetArn");
        }
        if (TopicArn.parse(target)
                .filter(arn -> arn.name().startsWith("endpoint/"))
                .isPresent()) {
            throw SnsError.NO_PLATFORM_ENDPOINT.exception();
        }
        return target;
    }

    /**
     * Publishes a batch. One invalid entry fails the whole request; a single entry fails only through an injected
     * fault.
     */
    CompletableFuture<PublishBatchResult> publishBatch(PublishBatchRequest request, AwsCaller caller) {
        Topic cached = finder.find(request.topicArn(), "TopicArn", caller);
        List<PublishBatchRequestEntry> entries = request.publishBatchRequestEntries();
        List<Integer> accepted = new ArrayList<>();
        List<BatchResultErrorEntry> failed = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            try {
                caller.entries().check(i);
                accepted.add(i);
            } catch (AwsException injected) {
                failed.add(BatchResultErrorEntry.of(entries.get(i).id(), injected));
            }
        }
        Supplier<Topic> current = () -> finder.findWhole(request.topicArn(), "TopicArn", caller);
        Function<Topic, List<SnsMessage>> messages = topic -> {
            checkBatch(topic, entries);
            List<SnsMessage> all = entries.stream()
                    .map(entry -> MessageRules.check(topic, entry, caller))
                    .toList();
            return accepted.stream().map(all::get).toList();
        };
        return publish(cached, current, messages).thenApply(results -> {
            caller.entries().completed(entries.size(), failed);
            return new PublishBatchResult(
                    IntStream.range(0, results.size())
                            .mapToObj(i -> new PublishBatchResult.Entry(
                                    entries.get(accepted.get(i)).id(),
                                    results.get(i).messageId(),
                                    results.get(i).sequenceNumber()))
                            .toList(),
                    failed);
        });
    }

    private static void checkBatch(Topic topic, List<PublishBatchRequestEntry> entries) {
        if (entries.isEmpty()) {
            throw SnsError.EMPTY_BATCH.exception();
        }
        if (entries.size() > Limits.MAX_BATCH_ENTRIES) {
            throw SnsError.TOO_MANY_ENTRIES.exception();
        }
        for (PublishBatchRequestEntry entry : entries) {
            if (entry.id().length() > MAX_ENTRY_ID_LENGTH) {
                throw SnsError.ENTRY_ID_TOO_LONG.exception(entry.id());
            }
            if (!ENTRY_ID.matcher(entry.id()).matches()) {
                throw SnsError.ENTRY_ID_CHARACTER.exception(entry.id());
            }
        }
        if (entries.stream().map(PublishBatchRequestEntry::id).distinct().count() < entries.size()) {
            throw SnsError.REPEATED_ENTRY_ID.exception();
        }
        if (entries.stream().mapToLong(MessageRules::size).sum()
                > topic.definition().maximumMessageSize()) {
            throw SnsError.BATCH_TOO_LONG.exception();
        }
    }

    private CompletableFuture<List<PublishResult>> publish(
            Topic cached, Supplier<Topic> current, Function<Topic, List<SnsMessage>> messages) {
        return publisher
                .publish(cached, current, topic -> entries(topic, messages.apply(topic)))
                .thenApply(all -> all.stream().map(each -> result(cached, each)).toList());
    }

    private List<Publisher.Entry> entries(Topic topic, List<SnsMessage> messages) {
        List<List<Subscription>> subscribers =
                Subscribers.of(topic, messages, new FilterDeadline(settings.filterTimeout()));
        for (int i = 0; i < messages.size(); i++) {
            attributeWarning.check(topic, messages.get(i), subscribers.get(i));
        }
        return IntStream.range(0, messages.size())
                .mapToObj(i -> entry(topic, messages.get(i), subscribers.get(i)))
                .toList();
    }

    private static Publisher.Entry entry(Topic topic, SnsMessage message, List<Subscription> subscribers) {
        String group = message.system(SnsMessage.MESSAGE_GROUP_ID);
        String id = message.system(SnsMessage.DEDUPLICATION_ID);
        return new Publisher.Entry(
                message.draft(),
                subscribers,
                group == null || id == null ? null : DeduplicationId.of(topic, group, id));
    }

    private static PublishResult result(Topic topic, Published published) {
        return new PublishResult(
                MessageIds.messageId(published.id()),
                topic.isFifo() ? MessageIds.sequenceNumber(published.sequence()) : null);
    }
}
