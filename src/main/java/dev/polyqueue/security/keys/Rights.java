package dev.polyqueue.security.keys;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.util.PatternMatchUtils;

/**
 * The actions and queues that a key may use. In all patterns, {@code *} matches any characters.
 *
 * @param actions case-insensitive patterns for action names
 * @param queues patterns for queue and topic names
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

    /** Whether the key is limited to certain queues. */
    public boolean restrictsQueues() {
        return !queues.contains("*");
    }

    /**
     * Returns a page of the queues or topics that the key may use, reading further pages until it is full.
     *
     * @param after the name after which the page begins, or null
     * @param limit the maximum number of items
     * @param list returns an unfiltered page sorted by name, given {@code after} and {@code limit}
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
            next = list.apply(name.apply(next.getLast()), limit);
        }
    }
}
