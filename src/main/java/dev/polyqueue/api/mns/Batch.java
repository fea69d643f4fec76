package dev.polyqueue.api.mns;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What operations on one message and on a batch of them have in common (contract sections 1.3 and 6). */
final class Batch {

    private static final int MAX_ENTRIES = 16;
    private static final String NUMBER = "numOfMessages";

    private Batch() {}

    /** An entry in a request: either its content or the reason why it is refused. */
    record Entry<T>(@Nullable T content, @Nullable MnsException refusal) {

        static <T> Entry<T> of(Supplier<T> reader) {
            try {
                return new Entry<>(reader.get(), null);
            } catch (MnsException refused) {
                return new Entry<>(null, refused);
            }
        }

        static <T> List<T> accepted(List<Entry<T>> entries) {
            return entries.stream()
                    .flatMap(entry -> Stream.ofNullable(entry.content))
                    .toList();
        }
    }

    /** @throws MnsException if there are no entries or too many */
    static List<XmlElement> entries(XmlElement body, String name) {
        List<XmlElement> entries = body.children(name);
        if (entries.isEmpty() || entries.size() > MAX_ENTRIES) {
            throw MnsErrors.invalidArgument(
                    "A batch must have 1 to " + MAX_ENTRIES + " " + name + " elements, not " + entries.size());
        }
        return entries;
    }

    /** The number of messages that a request asks for. */
    static int limit(Call call) {
        Integer number = call.query().integer(NUMBER, 1, MAX_ENTRIES);
        return number == null ? 1 : number;
    }

    /**
     * Writes the messages found, as a list if the request has a number, even 1.
     *
     * @throws MnsException if there are none
     */
    static <T> XmlWriter document(Call call, List<T> found, BiConsumer<XmlWriter, T> content) {
        if (found.isEmpty()) {
            throw MnsErrors.noMessage();
        }
        if (call.query().has(NUMBER)) {
            return new XmlWriter("Messages").each("Message", found, content);
        }
        XmlWriter out = new XmlWriter("Message");
        content.accept(out, found.get(0));
        return out;
    }
}
