package dev.polyqueue.security.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.util.PatternMatchUtils;

/**
 * What the holder of a key may do. In all patterns, {@code *} stands for any characters.
 *
 * @param actions patterns for the names of actions, whatever their case
 * @param queues patterns for the names of queues and topics
 */
public record Rights(List<String> actions, List<String> queues) {

    private static final List<String> ANY = List.of("*");

    /** The rights of a key whose entry restricts nothing. */
    public static final Rights ALL = new Rights(ANY, ANY);

    public Rights {
        actions = List.copyOf(actions);
        queues = List.copyOf(queues);
    }

    public boolean allowsAction(String name) {
        for (String pattern : actions) {
            if (PatternMatchUtils.simpleMatchIgnoreCase(pattern, name)) {
                return true;
            }
        }
        return false;
    }

    public boolean allowsQueue(String name) {
        for (String pattern : queues) {
            if (PatternMatchUtils.simpleMatch(pattern, name)) {
                return true;
            }
        }
        return false;
    }

    /** Whether there are queues that the holder may not use. */
    public boolean restrictsQueues() {
        return !queues.contains("*");
    }

    /**
     * Returns the queues or topics of a listing that the holder may use.
     *
     * @param after the name after which the listing begins, or null
     * @param limit the maximum number of items
     * @param list returns up to a number of items that follow a name, sorted by name
     * @param name returns the name of an item
     */
    public <T> List<T> select(
            @Nullable String after,
            int limit,
            BiFunction<@Nullable String, Integer, List<T>> list,
            Function<T, String> name) {
        List<T> next = list.apply(after, limit);
        if (!restrictsQueues()) {
            return next;
        }
        List<T> selected = new ArrayList<>();
        while (true) {
            next.stream().filter(item -> allowsQueue(name.apply(item))).forEach(selected::add);
            if (selected.size() >= limit || next.size() < limit) {
                return selected.subList(0, Math.min(limit, selected.size()));
            }
            next = list.apply(name.apply(next.get(next.size() - 1)), limit);
        }
    }
}
