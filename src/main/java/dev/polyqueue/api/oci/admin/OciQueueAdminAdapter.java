package dev.polyqueue.api.oci.admin;

import dev.polyqueue.api.OutgoingMessage;
import dev.polyqueue.api.OutgoingMessage.Field;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.api.QueueAdminAdapter.ConsumerGroupActions;
import dev.polyqueue.api.oci.OciException;
import dev.polyqueue.api.oci.OciHttp;
import dev.polyqueue.api.oci.OciSettings;
import dev.polyqueue.api.oci.Tenancies;
import dev.polyqueue.api.oci.filter.FilterLanguage;
import dev.polyqueue.api.oci.filter.InvalidFilterException;
import dev.polyqueue.api.oci.message.MessageIds;
import dev.polyqueue.api.oci.message.MessageMetadata;
import dev.polyqueue.api.oci.message.PutMessagesDetailsEntry;
import dev.polyqueue.api.oci.queue.Capabilities;
import dev.polyqueue.api.oci.queue.QueueType;
import dev.polyqueue.api.oci.resource.OciConsumerGroup;
import dev.polyqueue.api.oci.resource.OciQueue;
import dev.polyqueue.api.oci.resource.ResourceAttributes;
import dev.polyqueue.api.oci.validation.DetailsReader;
import dev.polyqueue.api.oci.web.OciHandlerMapping;
import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.message.AttributeFilter;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import jakarta.validation.Validator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/** Adapts OCI Queue for the test tools and the console. */
@Component
final class OciQueueAdminAdapter extends QueueAdminAdapter implements ConsumerGroupActions {

    private static final Map<String, String> BATCH_ACTIONS = Map.of(
            "DeleteMessage", "DeleteMessages",
            "UpdateMessage", "UpdateMessages");

    /** The HTTP status of each error that a test can inject, by code. */
    private static final Map<String, Integer> STATUSES = Map.ofEntries(
            Map.entry("CannotParseRequest", 400),
            Map.entry("InvalidParameter", 400),
            Map.entry("MissingParameter", 400),
            Map.entry("RelatedResourceNotAuthorizedOrNotFound", 400),
            Map.entry("NotAuthenticated", 401),
            Map.entry("NotAuthorized", 403),
            Map.entry("NotAuthorizedOrNotFound", 404),
            Map.entry("NotFound", 404),
            Map.entry("MethodNotAllowed", 405),
            Map.entry("InvalidatedRetryToken", 409),
            Map.entry("ChannelBusy", 409),
            Map.entry("Conflict", 409),
            Map.entry("IncorrectState", 409),
            Map.entry("NoEtagMatch", 412),
            Map.entry("PayloadTooLarge", 413),
            Map.entry("TooManyRequests", 429),
            Map.entry("InternalServerError", 500),
            Map.entry("ServiceUnavailable", 503));

    private final FilterLanguage filters;
    private final OciHandlerMapping mapping;
    private final DetailsReader reader;

    OciQueueAdminAdapter(OciSettings settings, FilterLanguage filters, OciHandlerMapping mapping, Validator validator) {
        super(new Account(Provider.OCI, Tenancies.DEFAULT_ACCOUNT, settings.region()));
        this.filters = filters;
        this.mapping = mapping;
        this.reader = new DetailsReader(validator);
    }

    /** The display name, which need not be unique. */
    @Override
    public String queueName(Queue queue) {
        return new OciQueue(queue).displayName();
    }

    @Override
    public String queueId(Queue queue) {
        return new OciQueue(queue).id();
    }

    @Override
    public Map<String, String> attributes(Queue queue) {
        var view = dev.polyqueue.api.oci.queue.Queue.of(new OciQueue(queue), "", queue.modifiedAt());
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("id", view.id());
        attributes.put(ResourceAttributes.COMPARTMENT, view.compartmentId());
        attributes.put(QueueType.NAME, view.queueType().name());
        if (view.fifoConfig() != null) {
            view.fifoConfig().byName().forEach((name, value) -> attributes.put(name, value.toString()));
        }
        attributes.put("retentionInSeconds", String.valueOf(view.retentionInSeconds()));
        attributes.put(ResourceAttributes.DISPLAY_NAME, view.displayName());
        attributes.put("visibilityInSeconds", String.valueOf(view.visibilityInSeconds()));
        attributes.put("timeoutInSeconds", String.valueOf(view.timeoutInSeconds()));
        attributes.put("deadLetterQueueDeliveryCount", String.valueOf(view.deadLetterQueueDeliveryCount()));
        attributes.put(ResourceAttributes.CHANNEL_LIMIT, String.valueOf(view.channelConsumptionLimit()));
        if (view.customEncryptionKeyId() != null) {
            attributes.put(ResourceAttributes.ENCRYPTION_KEY, view.customEncryptionKeyId());
        }
        attributes.put(
                ResourceAttributes.CAPABILITIES,
                StringUtils.collectionToDelimitedString(new OciQueue(queue).capabilities(), ", "));
        return attributes;
    }

    @Override
    public String groupName(Queue queue, ConsumerGroup consumerGroup) {
        return new OciConsumerGroup(new OciQueue(queue), consumerGroup).displayName();
    }

    @Override
    public String shortGroupName(Queue queue, ConsumerGroup consumerGroup) {
        String name = groupName(queue, consumerGroup);
        return consumerGroup.primary() && name.equals(Capabilities.DEFAULT_PRIMARY_NAME) ? ConsumerGroup.PRIMARY : name;
    }

    @Override
    public boolean isListed(Queue queue, ConsumerGroup consumerGroup) {
        return new OciQueue(queue)
                .consumerGroups(Long.MAX_VALUE).stream()
                        .anyMatch(group -> group.engineConsumerGroup().equals(consumerGroup));
    }

    @Override
    public String groupId(Queue queue, ConsumerGroup consumerGroup) {
        return new OciConsumerGroup(new OciQueue(queue), consumerGroup).id();
    }

    @Override
    public AttributeFilter filter(String text) {
        try {
            return filters.compile(text);
        } catch (InvalidFilterException invalid) {
            throw new InvalidRequestException(String.valueOf(invalid.getMessage()));
        }
    }

    @Override
    public Optional<String> whySkipped(ConsumerGroup consumerGroup, Attributes attributes) {
        if (!consumerGroup.enabled()) {
            return Optional.of("it is disabled");
        }
        return Optional.ofNullable(consumerGroup.filter())
                .flatMap(filter -> filters.explainMismatch(filter, attributes)
                        .map(mismatch -> "its filter `" + filter + "` does not match: " + mismatch));
    }

    @Override
    public boolean isAccount(String account) {
        return Tenancies.isAccount(account);
    }

    @Override
    public String messageId(long id) {
        return String.valueOf(MessageIds.toApi(id));
    }

    /** Accepts only numbers of 14 to 16 digits, because message IDs begin with a timestamp. */
    @Override
    public List<Long> idsOf(String messageId) {
        return messageId.matches("[0-9]{14,16}") ? MessageIds.toEngine(Long.parseLong(messageId)) : List.of();
    }

    @Override
    public Set<Field> messageFields(Queue queue) {
        return queue.isFifo() ? EnumSet.of(Field.CHANNEL, Field.DEDUPLICATION_ID) : Set.of(Field.CHANNEL);
    }

    @Override
    public List<String> attributeTypes() {
        return List.of();
    }

    @Override
    public NewMessage newMessage(Queue queue, OutgoingMessage message) {
        Map<String, String> properties = new LinkedHashMap<>();
        message.attributes()
                .forEach(property ->
                        properties.put(Objects.toString(property.name(), ""), Objects.toString(property.value(), "")));
        Map<String, @Nullable Object> entry = new HashMap<>();
        entry.put("content", message.body());
        entry.put("messageDeduplicationId", message.deduplicationId());
        if (message.channel() != null || !properties.isEmpty()) {
            entry.put("metadata", new MessageMetadata(message.channel(), properties));
        }
        try {
            return reader.read(entry, PutMessagesDetailsEntry.class).toMessage(new OciQueue(queue));
        } catch (OciException refused) {
            throw InvalidRequestException.refused(
                    refused.status(), refused.code(), String.valueOf(refused.getMessage()));
        }
    }

    @Override
    public Set<String> actions() {
        return mapping.actions();
    }

    @Override
    public Set<String> receiveActions() {
        return Set.of("GetMessages");
    }

    @Override
    public Set<String> consumerGroupActions() {
        return OciHttp.CONSUMER_GROUP_ACTIONS;
    }

    @Override
    public Map<String, String> batchActions() {
        return BATCH_ACTIONS;
    }

    @Override
    public String permanentError() {
        return "InvalidParameter";
    }

    @Override
    public Set<String> errors() {
        return STATUSES.keySet();
    }

    @Override
    public RuntimeException error(String code) {
        return new OciException(Objects.requireNonNull(STATUSES.get(code)), code, "This error was requested by a test");
    }
}
