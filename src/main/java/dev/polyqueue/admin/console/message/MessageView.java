package dev.polyqueue.admin.console.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.admin.testtools.history.EventView;
import dev.polyqueue.admin.testtools.history.TracedMessage;
import dev.polyqueue.api.QueueAdminAdapter;
import dev.polyqueue.engine.message.Attributes;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.ReplayOrigin;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueSettings.Bucketing;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * A message as the console shows it.
 *
 * @param id the message ID that API clients see
 * @param key identifies the message in requests. It changes with each receive, but older keys remain valid
 * @param state {@code expired} until the cleanup has archived it, and {@code gone} if it is only in the history
 * @param body in a list, at most the first 300 characters. Absent unless requested
 * @param decodedBody the decoded content, truncated like {@code body}; absent unless the body is Base64 or an envelope
 * @param excerpt in a search result, the part of the decoded or original body around the first match
 * @param fields in a list, the values of the requested JSON fields by path, each at most 300 characters
 * @param binary whether {@code body} is Base64 because the body is not text
 * @param size the size of the whole body in bytes
 * @param visibleAt when the message becomes or became visible; absent if it is archived
 * @param deduplicationId absent in a list, and in OCI Queue, which does not keep it
 * @param deadLetterSource the queue that it was dead-lettered from
 * @param archived how it ended; absent unless it is archived
 * @param replayOf the ID of the message that it repeats; absent unless it is a replay
 * @param attributes the attributes that the sender set; absent in a list
 * @param systemAttributes the attributes that the API set; absent in a list
 * @param attempts the first and the latest attempts, oldest first, including those that made it a dead letter. A list
 *     or an export leaves it out if there are none
 * @param history the events that this server has seen; absent in a list, or if the test tools are off
 * @param cause why it is a dead letter; absent if it is not known to be one
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MessageView(
        String id,
        String key,
        State state,
        @Nullable String body,
        @Nullable String decodedBody,
        @Nullable String excerpt,
        @Nullable Map<String, String> fields,
        @Nullable Boolean binary,
        @Nullable Long size,
        @Nullable Instant sent,
        @Nullable Instant visibleAt,
        @Nullable Integer receiveCount,
        @Nullable Instant firstReceived,
        @Nullable String messageGroup,
        @Nullable String deduplicationId,
        @Nullable String channel,
        @Nullable Integer priority,
        @Nullable String deadLetterSource,
        @Nullable ArchivedView archived,
        @Nullable String replayOf,
        @Nullable List<AttributeView> attributes,
        @Nullable Map<String, String> systemAttributes,
        @Nullable List<AttemptView> attempts,
        @Nullable List<EventView> history,
        @Nullable DeadLetterCause cause) {

    /** The system attributes of SQS and MNS that have fields of their own here. */
    private static final String GROUP = "MessageGroupId";

    private static final String DEDUPLICATION = "MessageDeduplicationId";
    private static final String PRIORITY = "Priority";

    /** The number of body characters that a list shows. */
    public static final int PREVIEW_LENGTH = 300;

    public enum State {
        @JsonProperty("visible")
        VISIBLE,
        @JsonProperty("inFlight")
        IN_FLIGHT,
        @JsonProperty("delayed")
        DELAYED,
        @JsonProperty("expired")
        EXPIRED,
        @JsonProperty("archived")
        ARCHIVED,
        @JsonProperty("gone")
        GONE;

        static State of(MessageState state) {
            return switch (state) {
                case IN_FLIGHT -> IN_FLIGHT;
                case DELAYED -> DELAYED;
                case EXPIRED -> EXPIRED;
                case ARCHIVED -> ARCHIVED;
                default -> VISIBLE;
            };
        }
    }

    /** @param value in Base64 if it is binary */
    public record AttributeView(String name, String type, String value, boolean binary) {

        static AttributeView of(Attribute attribute) {
            return new AttributeView(attribute.name(), attribute.type(), attribute.textOrBase64(), attribute.binary());
        }
    }

    /** @param now the time on the account's clock */
    public static MessageView inList(Queue queue, QueueAdminAdapter api, FoundMessage found, long now) {
        return preview(queue, api, found, now, null, null, null);
    }

    /** Includes the excerpt and the JSON fields that the filter asks for, and the cause. */
    static MessageView inList(
            Queue queue,
            ConsumerGroup group,
            QueueAdminAdapter api,
            FoundMessage found,
            long now,
            ConsoleMessageFilter filter) {
        byte[] body = found.message().body();
        Map<String, String> fields = fields(body, filter.fields());
        TextSearch searched = filter.searched();
        String excerpt = searched == null ? null : searched.excerpt(body);
        DeadLetterCause cause = DeadLetterCause.of(found.message(), group).orElse(null);
        return preview(queue, api, found, now, excerpt, filter.fields().isEmpty() ? null : fields, cause);
    }

    private static MessageView preview(
            Queue queue,
            QueueAdminAdapter api,
            FoundMessage found,
            long now,
            @Nullable String excerpt,
            @Nullable Map<String, String> fields,
            @Nullable DeadLetterCause cause) {
        String decoded = decodedPreview(found.message().body());
        return of(
                queue,
                api,
                found,
                now,
                PREVIEW_LENGTH,
                decoded,
                excerpt,
                fields,
                null,
                null,
                null,
                attemptsIfAny(found, now),
                null,
                cause);
    }

    private static @Nullable List<AttemptView> attemptsIfAny(FoundMessage found, long now) {
        List<AttemptView> attempts = AttemptView.of(found, now);
        return attempts.isEmpty() ? null : attempts;
    }

    /** @param now the time on the account's clock */
    static MessageView complete(
            Queue queue,
            QueueAdminAdapter api,
            FoundMessage found,
            long now,
            boolean withBody,
            @Nullable List<EventView> history,
            @Nullable DeadLetterCause cause) {
        Message message = found.message();
        return of(
                queue,
                api,
                found,
                now,
                withBody ? Integer.MAX_VALUE : 0,
                withBody ? MessageBodies.decoded(message.body()) : null,
                null,
                null,
                deduplicationId(message),
                attributes(message.attributes()),
                systemAttributes(message.attributes()),
                AttemptView.of(found, now),
                withoutMessage(history),
                cause);
    }

    /** The complete message without its decoded body and history, for an export file. */
    public static MessageView exported(
            Queue queue,
            ConsumerGroup group,
            QueueAdminAdapter api,
            FoundMessage found,
            long now,
            @Nullable String deduplicationId) {
        Message message = found.message();
        return of(
                queue,
                api,
                found,
                now,
                Integer.MAX_VALUE,
                null,
                null,
                null,
                deduplicationId,
                attributes(message.attributes()),
                systemAttributes(message.attributes()),
                attemptsIfAny(found, now),
                null,
                DeadLetterCause.of(message, group).orElse(null));
    }

    /** Returns the truncated values of the JSON fields at the given paths. Missing fields are left out. */
    public static Map<String, String> fields(byte[] body, List<String> paths) {
        Map<String, String> fields = new TreeMap<>();
        for (String path : paths) {
            MessageBodies.fields(body, path).stream()
                    .findFirst()
                    .ifPresent(value -> fields.put(path, truncate(value, PREVIEW_LENGTH)));
        }
        return fields;
    }

    public static @Nullable String deduplicationId(Message message) {
        return message.attributes().system().get(DEDUPLICATION);
    }

    private static List<AttributeView> attributes(Attributes attributes) {
        return attributes.user().stream().map(AttributeView::of).toList();
    }

    private static @Nullable String decodedPreview(byte[] body) {
        String decoded = MessageBodies.decoded(body);
        return decoded == null ? null : truncate(decoded, PREVIEW_LENGTH);
    }

    private static Map<String, String> systemAttributes(Attributes attributes) {
        Map<String, String> others = new TreeMap<>(attributes.system());
        others.keySet().removeAll(List.of(GROUP, DEDUPLICATION, PRIORITY));
        return others;
    }

    /**
     * A message that is no longer in the queue.
     *
     * @param content null if the history does not have it
     */
    static MessageView gone(
            Queue queue,
            String id,
            MessagePosition position,
            List<EventView> history,
            @Nullable TracedMessage content) {
        String body = content != null && content.body() != null
                ? new String(content.body(), StandardCharsets.UTF_8)
                : history.stream()
                        .map(EventView::body)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
        Attributes attributes = content == null ? null : content.attributes();
        String group =
                content == null || !StringUtils.hasLength(content.messageGroup()) ? null : content.messageGroup();
        boolean hasChannels = queue.settings().bucketing() == Bucketing.CHANNEL;
        return new MessageView(
                id,
                MessageKeys.format(position),
                State.GONE,
                body,
                body == null ? null : MessageBodies.decoded(body.getBytes(StandardCharsets.UTF_8)),
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                attributes == null || hasChannels ? null : attributes.system().getOrDefault(GROUP, group),
                null,
                hasChannels ? group : null,
                null,
                null,
                null,
                null,
                attributes == null ? null : attributes(attributes),
                attributes == null ? null : systemAttributes(attributes),
                null,
                withoutMessage(history),
                null);
    }

    private static @Nullable List<EventView> withoutMessage(@Nullable List<EventView> history) {
        return history == null
                ? null
                : history.stream().map(EventView::withoutMessage).toList();
    }

    private static MessageView of(
            Queue queue,
            QueueAdminAdapter api,
            FoundMessage found,
            long now,
            int maxCharacters,
            @Nullable String decodedBody,
            @Nullable String excerpt,
            @Nullable Map<String, String> fields,
            @Nullable String deduplicationId,
            @Nullable List<AttributeView> attributes,
            @Nullable Map<String, String> systemAttributes,
            @Nullable List<AttemptView> attempts,
            @Nullable List<EventView> history,
            @Nullable DeadLetterCause cause) {
        Message message = found.message();
        String text = text(message.body(), message.body().length < found.size());
        String body = text == null ? Base64.getEncoder().encodeToString(message.body()) : text;
        ReplayOrigin origin = message.attributes().replayOf();
        String channel = message.channel() == null ? null : message.channel().name();
        return new MessageView(
                api.messageId(message.id()),
                MessageKeys.format(found.position()),
                State.of(found.state(queue, now)),
                maxCharacters == 0 ? null : truncate(body, maxCharacters),
                decodedBody,
                excerpt,
                fields,
                text == null ? true : null,
                found.size(),
                Instant.ofEpochMilli(message.sentAt()),
                found.position() instanceof Queued queued ? Instant.ofEpochMilli(queued.visibleAt()) : null,
                found.receiveCount(),
                found.firstReceivedAt() == 0 ? null : Instant.ofEpochMilli(found.firstReceivedAt()),
                queue.hasFifoChannels() ? null : messageGroup(message),
                deduplicationId,
                queue.hasFifoChannels() ? message.messageGroup() : channel,
                priority(message),
                message.deadLetterSource(),
                ArchivedView.of(found),
                origin == null ? null : api.messageId(origin.id()),
                attributes,
                systemAttributes,
                attempts,
                history,
                cause);
    }

    /** The message group, which messages of standard queues can have too; null if there is none. */
    static @Nullable String messageGroup(Message message) {
        String given = message.attributes().system().get(GROUP);
        return given == null ? message.messageGroup() : given;
    }

    private static @Nullable Integer priority(Message message) {
        String inFifoQueue = message.attributes().system().get(PRIORITY);
        if (inFifoQueue != null) {
            return Integer.valueOf(inFifoQueue);
        }
        return message.priority() == 0 ? null : message.priority();
    }

    /** Decodes a body as UTF-8; null if it is not text. A truncated body may end within a character. */
    private static @Nullable String text(byte[] body, boolean truncated) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        CharBuffer text = CharBuffer.allocate(body.length);
        boolean valid = !decoder.decode(ByteBuffer.wrap(body), text, !truncated).isError();
        return valid ? text.flip().toString() : null;
    }

    /** Truncates a text without splitting a surrogate pair. */
    public static String truncate(String text, int maxCharacters) {
        if (text.length() <= maxCharacters) {
            return text;
        }
        boolean splits = Character.isHighSurrogate(text.charAt(maxCharacters - 1));
        return text.substring(0, splits ? maxCharacters - 1 : maxCharacters);
    }
}
