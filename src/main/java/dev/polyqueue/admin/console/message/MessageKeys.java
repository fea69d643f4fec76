package dev.polyqueue.admin.console.message;

import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Converts between the position of a message and its {@code key} in requests and responses:
 * {@code bucket.visibleAt.id}, followed in a FIFO queue by {@code .sequence.group}, with the message group in Base64.
 * That of a message that has been received begins with {@code lastReceive} and {@code r}.
 * An archived message has {@code a}, followed by {@code replays.finishedAt.id.sequence.origin}.
 */
public final class MessageKeys {

    private static final Pattern KEY = Pattern.compile(
            "(?:(?<receive>[0-9]{1,19})r)?(-?[0-9]{1,10})\\.(-?[0-9]{1,19})\\.([0-9]{1,19})(?:\\.([0-9]{1,19})\\.([A-Za-z0-9_-]+))?");

    private static final Pattern ARCHIVED = Pattern.compile(
            "(?<receive>)a([0-9]{1,9})\\.([0-9]{1,19})\\.([0-9]{1,19})\\.([0-9]{1,19})\\.([0-9]{1,19})");

    private MessageKeys() {}

    public static String format(MessagePosition position) {
        String receive = position.lastReceive() == MessagePosition.NO_RECEIVE ? "" : position.lastReceive() + "r";
        String key = receive + position.bucket() + "." + position.visibleAt() + "." + position.id();
        if (position.archived()) {
            return "a" + key + "." + position.sequence() + "." + position.originId();
        }
        return position.messageGroup().isEmpty()
                ? key
                : key + "." + position.sequence() + "."
                        + Base64.getUrlEncoder()
                                .withoutPadding()
                                .encodeToString(position.messageGroup().getBytes(StandardCharsets.UTF_8));
    }

    /** @throws InvalidRequestException if the key is malformed */
    public static MessagePosition parse(String key) {
        return parse("A message key", key);
    }

    /** Parses the parameter {@code after}; null stands for the first page. */
    static @Nullable MessagePosition parseCursor(@Nullable String after) {
        return after == null ? null : parse("after", after);
    }

    private static MessagePosition parse(String name, String key) {
        boolean archived = key.startsWith("a");
        Matcher parts = (archived ? ARCHIVED : KEY).matcher(key);
        if (parts.matches()) {
            try {
                String last = parts.group(6);
                String receive = parts.group("receive");
                return new MessagePosition(
                        Integer.parseInt(parts.group(2)),
                        Long.parseLong(parts.group(3)),
                        Long.parseLong(parts.group(4)),
                        parts.group(5) == null ? 0 : Long.parseLong(parts.group(5)),
                        last == null
                                ? ""
                                : archived
                                        ? Long.toString(Long.parseLong(last))
                                        : new String(Base64.getUrlDecoder().decode(last), StandardCharsets.UTF_8),
                        archived,
                        StringUtils.hasLength(receive) ? Long.parseLong(receive) : MessagePosition.NO_RECEIVE);
            } catch (IllegalArgumentException _) {
                // refused below
            }
        }
        throw new InvalidRequestException(name + " must come from an earlier response, but is " + key);
    }
}
