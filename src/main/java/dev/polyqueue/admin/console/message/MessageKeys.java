package dev.polyqueue.admin.console.message;

import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.search.MessagePosition.Queued;
import dev.polyqueue.engine.message.search.SearchCursor;
import dev.polyqueue.engine.message.search.SearchCursor.Pass;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the position of a message and its {@code key} in requests and responses:
 * {@code bucket.visibleAt.id}, followed in a FIFO queue by {@code .sequence.group}, with the message group in Base64.
 * That of a message that has been received begins with {@code lastReceive} and {@code r}.
 * An archived message has {@code a}, followed by {@code replays.finishedAt.id.sequence.origin}. A search's cursor is a
 * key, after a letter for its pass.
 */
public final class MessageKeys {

    private static final Pattern KEY = Pattern.compile(
            "(?:(?<receive>[0-9]{1,19})r)?(-?[0-9]{1,10})\\.(-?[0-9]{1,19})\\.([0-9]{1,19})(?:\\.([0-9]{1,19})\\.([A-Za-z0-9_-]+))?");

    private static final Pattern ARCHIVED = Pattern.compile(
            "(?<receive>)a([0-9]{1,9})\\.([0-9]{1,19})\\.([0-9]{1,19})\\.([0-9]{1,19})\\.([0-9]{1,19})");

    private static final Map<Pass, String> PASS_LETTERS =
            Map.of(Pass.BY_ID, "i", Pass.RECEIVED_ONCE, "o", Pass.MOVED, "m");

    private MessageKeys() {}

    static String format(SearchCursor cursor) {
        return PASS_LETTERS.getOrDefault(cursor.pass(), "") + format(cursor.after());
    }

    public static String format(MessagePosition position) {
        return switch (position) {
            case Archived(int replays, long finishedAt, long id, long sequence, long originId) ->
                "a" + replays + "." + finishedAt + "." + id + "." + sequence + "." + originId;
            case Queued(int bucket, long visibleAt, long id, long sequence, String group, long lastReceive) -> {
                String receive = lastReceive == MessagePosition.NO_RECEIVE ? "" : lastReceive + "r";
                String key = receive + bucket + "." + visibleAt + "." + id;
                byte[] name = group.getBytes(StandardCharsets.UTF_8);
                yield group.isEmpty()
                        ? key
                        : key + "." + sequence + "."
                                + Base64.getUrlEncoder().withoutPadding().encodeToString(name);
            }
        };
    }

    /** @throws InvalidRequestException if the key is malformed */
    public static MessagePosition parse(String key) {
        return parse("A message key", key);
    }

    /** Parses the parameter {@code after}; null stands for the first page. */
    static @Nullable SearchCursor parseCursor(@Nullable String after) {
        if (after == null) {
            return null;
        }
        return PASS_LETTERS.entrySet().stream()
                .filter(letter -> after.startsWith(letter.getValue()))
                .findAny()
                .map(letter -> new SearchCursor(letter.getKey(), parse("after", after.substring(1))))
                .orElseGet(() -> new SearchCursor(Pass.BY_KEY, parse("after", after)));
    }

    private static MessagePosition parse(String name, String key) {
        boolean archived = key.startsWith("a");
        Matcher parts = (archived ? ARCHIVED : KEY).matcher(key);
        if (parts.matches()) {
            try {
                int first = Integer.parseInt(parts.group(2));
                long time = Long.parseLong(parts.group(3));
                long id = Long.parseLong(parts.group(4));
                long sequence = parts.group(5) == null ? 0 : Long.parseLong(parts.group(5));
                String last = Objects.toString(parts.group(6), "");
                if (archived) {
                    return new Archived(first, time, id, sequence, Long.parseLong(last));
                }
                String group = new String(Base64.getUrlDecoder().decode(last), StandardCharsets.UTF_8);
                String receive = parts.group("receive");
                long lastReceive = receive == null ? MessagePosition.NO_RECEIVE : Long.parseLong(receive);
                return new Queued(first, time, id, sequence, group, lastReceive);
            } catch (IllegalArgumentException _) {
                // refused below
            }
        }
        throw new InvalidRequestException(name + " must come from an earlier response, but is " + key);
    }
}
