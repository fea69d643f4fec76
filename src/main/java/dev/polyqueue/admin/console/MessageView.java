package dev.polyqueue.admin.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.polyqueue.admin.MessageBodies;
import dev.polyqueue.admin.testtools.history.EventView;
import dev.polyqueue.engine.message.Attributes.Attribute;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessageState;
import dev.polyqueue.platform.http.InvalidRequestException;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A message in a response.
 *
 * @param id as its API shows it
 * @param key selects the message in requests. Changes when it is received, but older ones remain valid
 * @param state {@code visible}, {@code inFlight}, {@code delayed}, or {@code gone} if it is only in the history
 * @param body in a list, at most the first 300 characters. Absent if not asked for
 * @param decodedBody what is inside the body's Base64 or envelope, as long as {@code body} at most; absent if it has neither
 * @param excerpt in the result of a search, the part of the decoded or original body around the first match
 * @param fields in a list, the values of the JSON fields that were asked for, by their paths; 300 characters at most
 * @param binary whether the body is no text, but Base64
 * @param size of the whole body in bytes
 * @param visibleAt when it becomes or has become visible
 * @param deduplicationId absent in a list
 * @param deadLetterSource the queue that it was dead-lettered from
 * @param attributes what its sender attached; absent in a list, like the following
 * @param systemAttributes what its API has attached
 * @param history what happened to it; absent if the test tools are off
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record MessageView(
        String id,
        String key,
        String state,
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
        @Nullable List<AttributeView> attributes,
        @Nullable Map<String, String> systemAttributes,
        @Nullable List<EventView> history) {

    /** The names under which SQS and MNS store what has a field of its own here. */
    private static final String GROUP = "MessageGroupId";

    private static final String DEDUPLICATION = "MessageDeduplicationId";
    private static final String PRIORITY = "Priority";

    /** How many characters of a body a list contains. */
    static final int PREVIEW = 300;

    private static final Pattern KEY = Pattern.compile(
            "(-?[0-9]{1,10})\\.(-?[0-9]{1,19})\\.([0-9]{1,19})(?:\\.([0-9]{1,19})\\.([A-Za-z0-9_-]+))?");

    /** @param value in Base64 if it is binary */
    record AttributeView(String name, String type, String value, boolean binary) {

        static AttributeView of(Attribute attribute) {
            return new AttributeView(attribute.name(), attribute.type(), attribute.textOrBase64(), attribute.binary());
        }
    }

    /** @param now the time of the account */
    static MessageView inList(String id, FoundMessage found, long now) {
        return of(id, found, now, PREVIEW, decodedPreview(found.message().body()), null, null, null, null, null);
    }

    /** With the excerpt and the fields that a filter asks for. */
    static MessageView inList(String id, FoundMessage found, long now, MessageFilter filter) {
        byte[] body = found.message().body();
        Map<String, String> fields = fields(body, filter.fields());
        TextSearch searched = filter.searched();
        String excerpt = searched == null ? null : searched.excerpt(body);
        return of(
                id,
                found,
                now,
                PREVIEW,
                decodedPreview(body),
                excerpt,
                filter.fields().isEmpty() ? null : fields,
                null,
                null,
                null);
    }

    /** @param now the time of the account */
    static MessageView complete(
            String id, FoundMessage found, long now, boolean withBody, @Nullable List<EventView> history) {
        Message message = found.message();
        return of(
                id,
                found,
                now,
                withBody ? Integer.MAX_VALUE : 0,
                withBody ? MessageBodies.decoded(message.body()) : null,
                null,
                null,
                attributes(message),
                systemAttributes(message),
                withoutMessage(history));
    }

    /** As it was sent, for a file. */
    static MessageView exported(String id, FoundMessage found, long now) {
        Message message = found.message();
        return of(
                id,
                found,
                now,
                Integer.MAX_VALUE,
                null,
                null,
                null,
                attributes(message),
                systemAttributes(message),
                null);
    }

    /** The beginnings of the values of those JSON fields that a body has. */
    static Map<String, String> fields(byte[] body, List<String> paths) {
        Map<String, String> fields = new TreeMap<>();
        for (String path : paths) {
            MessageBodies.fields(body, path).stream()
                    .findFirst()
                    .ifPresent(value -> fields.put(path, cut(value, PREVIEW)));
        }
        return fields;
    }

    private static List<AttributeView> attributes(Message message) {
        return message.attributes().user().stream().map(AttributeView::of).toList();
    }

    private static @Nullable String decodedPreview(byte[] body) {
        String decoded = MessageBodies.decoded(body);
        return decoded == null ? null : cut(decoded, PREVIEW);
    }

    private static Map<String, String> systemAttributes(Message message) {
        Map<String, String> others = new TreeMap<>(message.attributes().system());
        others.keySet().removeAll(List.of(GROUP, DEDUPLICATION, PRIORITY));
        return others;
    }

    /** A message that is no longer in the queue. */
    static MessageView gone(String id, MessagePosition position, List<EventView> history) {
        String body = history.stream()
                .map(EventView::body)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        return new MessageView(
                id,
                key(position),
                "gone",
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
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                withoutMessage(history));
    }

    private static @Nullable List<EventView> withoutMessage(@Nullable List<EventView> history) {
        return history == null
                ? null
                : history.stream().map(EventView::withoutMessage).toList();
    }

    private static MessageView of(
            String id,
            FoundMessage found,
            long now,
            int maxCharacters,
            @Nullable String decodedBody,
            @Nullable String excerpt,
            @Nullable Map<String, String> fields,
            @Nullable List<AttributeView> attributes,
            @Nullable Map<String, String> systemAttributes,
            @Nullable List<EventView> history) {
        Message message = found.message();
        String text = text(message.body(), message.body().length < found.size());
        String body = text == null ? Base64.getEncoder().encodeToString(message.body()) : text;
        return new MessageView(
                id,
                key(found.position()),
                name(found.state(now)),
                maxCharacters == 0 ? null : cut(body, maxCharacters),
                decodedBody,
                excerpt,
                fields,
                text == null ? true : null,
                found.size(),
                Instant.ofEpochMilli(message.sentAt()),
                Instant.ofEpochMilli(found.position().visibleAt()),
                found.receiveCount(),
                found.firstReceivedAt() == 0 ? null : Instant.ofEpochMilli(found.firstReceivedAt()),
                messageGroup(message),
                attributes == null ? null : message.attributes().system().get(DEDUPLICATION),
                message.channel() == null ? null : message.channel().name(),
                priority(message),
                message.deadLetterSource(),
                attributes,
                systemAttributes,
                history);
    }

    /** Messages of standard queues can have one too. Null if it has none. */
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

    private static String name(MessageState state) {
        return switch (state) {
            case IN_FLIGHT -> "inFlight";
            case DELAYED -> "delayed";
            default -> "visible";
        };
    }

    /** Decodes a body, of which the last character may be cut. Null if it is no text. */
    private static @Nullable String text(byte[] body, boolean cut) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        CharBuffer text = CharBuffer.allocate(body.length);
        boolean valid = !decoder.decode(ByteBuffer.wrap(body), text, !cut).isError();
        return valid ? text.flip().toString() : null;
    }

    static String cut(String text, int maxCharacters) {
        if (text.length() <= maxCharacters) {
            return text;
        }
        boolean splits = Character.isHighSurrogate(text.charAt(maxCharacters - 1));
        return text.substring(0, splits ? maxCharacters - 1 : maxCharacters);
    }

    /** The form of a position in requests and responses. */
    static String key(MessagePosition position) {
        String key = position.bucket() + "." + position.visibleAt() + "." + position.id();
        return position.messageGroup().isEmpty()
                ? key
                : key + "." + position.sequence() + "."
                        + Base64.getUrlEncoder()
                                .withoutPadding()
                                .encodeToString(position.messageGroup().getBytes(StandardCharsets.UTF_8));
    }

    /** @throws InvalidRequestException if it has another form */
    static MessagePosition position(String parameter, String key) {
        Matcher parts = KEY.matcher(key);
        if (parts.matches()) {
            try {
                String group = parts.group(5);
                return new MessagePosition(
                        Integer.parseInt(parts.group(1)),
                        Long.parseLong(parts.group(2)),
                        Long.parseLong(parts.group(3)),
                        group == null ? 0 : Long.parseLong(parts.group(4)),
                        group == null ? "" : new String(Base64.getUrlDecoder().decode(group), StandardCharsets.UTF_8));
            } catch (IllegalArgumentException invalid) {
                // refused below
            }
        }
        throw new InvalidRequestException(parameter + " must come from an earlier response, but is " + key);
    }
}
