package dev.polyqueue.api.oci;

import dev.polyqueue.engine.account.Account;
import dev.polyqueue.engine.message.AttributeFilter;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Dialect;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.security.keys.Keys;
import dev.polyqueue.api.oci.Changes.Precondition;
import dev.polyqueue.api.oci.QueueDetails.NewQueue;
import dev.polyqueue.api.oci.filter.FilterLanguage;
import dev.polyqueue.api.oci.filter.InvalidFilterException;
import dev.polyqueue.platform.web.ApiDescription;
import dev.polyqueue.platform.web.ApiDescription.GroupActions;
import dev.polyqueue.platform.web.InvalidRequest;
import dev.polyqueue.platform.web.OutgoingMessage;
import dev.polyqueue.platform.web.OutgoingMessage.Field;
import java.security.PublicKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Describes the API to the test tools and the console. */
final class OciDescription extends ApiDescription implements GroupActions {

    /** The statuses of the errors that a test can ask for, by code. */
    private static final Map<String, Integer> STATUSES = Map.ofEntries(
            Map.entry("CannotParseRequest", 400),
            Map.entry("InvalidParameter", 400),
            Map.entry("MissingParameter", 400),
            Map.entry("NotAuthenticated", 401),
            Map.entry("NotAuthorized", 403),
            Map.entry("NotAuthorizedOrNotFound", 404),
            Map.entry("Conflict", 409),
            Map.entry("IncorrectState", 409),
            Map.entry("NoEtagMatch", 412),
            Map.entry("PayloadTooLarge", 413),
            Map.entry("TooManyRequests", 429),
            Map.entry("InternalServerError", 500),
            Map.entry("ServiceUnavailable", 503));

    /** The fields of CreateQueueDetails, and then those of UpdateQueueDetails. */
    private static final List<String> NEW_QUEUE = List.of(
            OciQueue.COMPARTMENT,
            NewQueue.RETENTION,
            OciQueue.DISPLAY_NAME,
            "visibilityInSeconds",
            "timeoutInSeconds",
            "deadLetterQueueDeliveryCount",
            OciQueue.CHANNEL_LIMIT,
            OciQueue.ENCRYPTION_KEY,
            OciQueue.CAPABILITIES,
            "freeformTags",
            OciQueue.DEFINED_TAGS);

    private static final List<String> QUEUE_CHANGES = NEW_QUEUE.subList(2, NEW_QUEUE.size());

    private static final List<String> GROUP = List.of(
            OciQueue.DISPLAY_NAME,
            "filter",
            "isEnabled",
            "deadLetterQueueDeliveryCount",
            "freeformTags",
            OciQueue.DEFINED_TAGS);

    private final Supplier<OciRoutes> routes;

    /** @param routes called when the names of the operations are needed, which is after the start */
    OciDescription(OciSettings settings, Keys<PublicKey> keys, Supplier<OciRoutes> routes) {
        super(new Account(Dialect.OCI, Ocid.account(), settings.region()), keys::areRequired, OciException.class);
        this.routes = routes;
    }

    /** The display name, which need not be unique. */
    @Override
    public String queueName(Queue queue) {
        return new OciQueue(queue).displayName();
    }

    @Override
    public Map<String, String> attributes(Queue queue) {
        QueueView view = QueueView.of(new OciQueue(queue), "", queue.modifiedAt());
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("id", view.id());
        attributes.put(OciQueue.COMPARTMENT, view.compartmentId());
        attributes.put(NewQueue.RETENTION, String.valueOf(view.retentionInSeconds()));
        attributes.put(OciQueue.DISPLAY_NAME, view.displayName());
        attributes.put("visibilityInSeconds", String.valueOf(view.visibilityInSeconds()));
        attributes.put("timeoutInSeconds", String.valueOf(view.timeoutInSeconds()));
        attributes.put("deadLetterQueueDeliveryCount", String.valueOf(view.deadLetterQueueDeliveryCount()));
        attributes.put(OciQueue.CHANNEL_LIMIT, String.valueOf(view.channelConsumptionLimit()));
        if (view.customEncryptionKeyId() != null) {
            attributes.put(OciQueue.ENCRYPTION_KEY, view.customEncryptionKeyId());
        }
        attributes.put(OciQueue.CAPABILITIES, String.join(", ", new TreeSet<>(new OciQueue(queue).capabilities())));
        return attributes;
    }

    @Override
    public QueueKey create(Account owner, Map<String, ?> attributes) {
        return answer(() -> routes.get().queues().create(fields(attributes, NEW_QUEUE)));
    }

    @Override
    public void change(Queue queue, Map<String, ?> attributes) {
        QueueDetails changes = answer(() -> QueueDetails.read(fields(attributes, QUEUE_CHANGES)));
        answer(() -> routes.get().queues().update(new OciQueue(queue), changes, Precondition.NOT_BUSY));
    }

    @Override
    public String groupName(Queue queue, ConsumerGroup group) {
        return new OciGroup(new OciQueue(queue), group).displayName();
    }

    @Override
    public void createGroup(Queue queue, Map<String, ?> attributes) {
        answer(() -> {
            routes.get().groups().create(new OciQueue(queue), fields(attributes, GROUP));
            return queue;
        });
    }

    @Override
    public void changeGroup(Queue queue, ConsumerGroup group, Map<String, ?> attributes) {
        answer(() -> {
            GroupDetails changes = GroupDetails.readUpdate(fields(attributes, GROUP));
            return routes.get()
                    .groups()
                    .update(new OciGroup(new OciQueue(queue), group), changes, Precondition.NOT_BUSY);
        });
    }

    @Override
    public void deleteGroup(Queue queue, ConsumerGroup group) {
        answer(() -> routes.get().groups().delete(new OciGroup(new OciQueue(queue), group), Precondition.NOT_BUSY));
    }

    @Override
    public AttributeFilter filter(String text) {
        try {
            return new FilterLanguage().compile(text);
        } catch (InvalidFilterException invalid) {
            throw new InvalidRequest(String.valueOf(invalid.getMessage()));
        }
    }

    /** The API itself ignores unknown fields. */
    private static JsonFields fields(Map<String, ?> fields, List<String> known) {
        for (String name : fields.keySet()) {
            if (!known.contains(name)) {
                throw new InvalidRequest(name + " cannot be set, only " + String.join(", ", known));
            }
        }
        return JsonFields.of(fields);
    }

    @Override
    public String messageId(long id) {
        return String.valueOf(MessageContent.id(id));
    }

    /** Only long numbers are ids: they begin with the time. */
    @Override
    public List<Long> idsOf(String messageId) {
        return messageId.matches("[0-9]{14,16}") ? MessageContent.idsOf(Long.parseLong(messageId)) : List.of();
    }

    @Override
    public Set<Field> messageFields(Queue queue) {
        return Set.of(Field.CHANNEL);
    }

    @Override
    public List<String> attributeTypes() {
        return List.of();
    }

    @Override
    public NewMessage newMessage(Queue queue, OutgoingMessage message) {
        return OutgoingMessages.check(queue.settings(), message);
    }

    @Override
    public Set<String> actions() {
        return routes.get().names();
    }

    @Override
    public Set<String> receiveActions() {
        return Set.of("GetMessages");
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
