package dev.polyqueue.provisioning;

import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.provisioning.ApiSection.Declared;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How a declaration has changed since it was last applied. An existing object gets only these changes.
 *
 * @param changed the keys whose declared values are set
 * @param removed the keys that return to their defaults
 * @param basis what the declaration was compared with
 * @param isUnnamed whether its file lacks a name, and so must remove and reset nothing. False of a test's file
 * @param sparesMessages whether a queue has messages that nobody has decided to give up for a shorter retention
 * @param sparesArchive the same for its archived messages, under a declared definition
 */
public record Edits(
        Set<String> changed,
        Set<String> removed,
        Basis basis,
        boolean isUnnamed,
        Predicate<Queue> sparesMessages,
        BiPredicate<Queue, QueueDefinition> sparesArchive) {

    /** The remedy for whatever a file without a name cannot do. */
    public static final String ADD_A_NAME =
            "add a name to the file, such as \"name: shop\", or shop=<path> for a template or ElasticMQ's file";

    private static final String TAG = "tag ";

    enum Basis {
        NOTHING,
        OWN_FILE,
        /** Another file, or the object itself. */
        OTHER
    }

    public Edits {
        changed = Set.copyOf(changed);
        removed = Collections.unmodifiableSet(new TreeSet<>(removed));
    }

    /** Edits that spare nothing. */
    static Edits of(Set<String> changed, Set<String> removed, Basis basis) {
        return new Edits(changed, removed, basis, false, _ -> false, (_, _) -> false);
    }

    /** Selects all declared values and nothing else, to compare an object with its declaration. */
    public static Edits all(Declared declared) {
        return of(declared.values().keySet(), Set.of(), Basis.OTHER);
    }

    /** The key of a tag, for an API in which declared tags are added to the others. */
    public static String tagKey(String tag) {
        return TAG + tag;
    }

    /** Whether no file is known to have declared the object before. */
    public boolean isUnrecorded() {
        return basis == Basis.NOTHING;
    }

    /** Whether somebody has edited the key's value, as opposed to declaring the object in a new file. */
    public boolean changedInOwnFile(String key) {
        return basis == Basis.OWN_FILE && changed.contains(key);
    }

    /** Whether the key is changed or removed. */
    public boolean touches(String key) {
        return changed.contains(key) || removed.contains(key);
    }

    /**
     * The defaults of the removed keys, followed by the changed values.
     *
     * @param defaults returns null for a key that it does not handle
     */
    public <V> Map<String, V> select(Map<String, V> declared, Function<String, @Nullable V> defaults) {
        Map<String, V> selected = new LinkedHashMap<>();
        for (String key : removed) {
            V value = defaults.apply(key);
            if (value != null) {
                selected.put(key, value);
            }
        }
        declared.forEach((key, value) -> {
            if (changed.contains(key)) {
                selected.put(key, value);
            }
        });
        return selected;
    }

    /** An object's tags after these edits, if each tag has its own {@link #tagKey}. */
    public Map<String, String> applyToTags(Map<String, String> present, Map<String, String> declared) {
        Map<String, String> tags = new HashMap<>(present);
        tags.keySet().removeIf(tag -> removed.contains(tagKey(tag)));
        declared.forEach((tag, value) -> {
            if (changed.contains(tagKey(tag))) {
                tags.put(tag, value);
            }
        });
        return tags;
    }

    /**
     * Leaves out the retention if shortening it would delete messages that nobody has decided to give up.
     *
     * @param key the retention's key
     * @param declared the definition that the queue would get if it were new
     */
    public Edits keepingMessages(String key, Queue present, QueueDefinition declared) {
        boolean shortens = touches(key) && Losses.shortens(present, declared);
        return shortens && (removed.contains(key) || sparesMessages.test(present)) ? without(key) : this;
    }

    /** Like {@link #keepingMessages}, for the archive's period. */
    public Edits keepingArchive(Queue present, QueueDefinition declared) {
        return touches(ArchivePeriod.KEY) && sparesArchive.test(present, declared) ? without(ArchivePeriod.KEY) : this;
    }

    private Edits without(String key) {
        return new Edits(without(changed, key), without(removed, key), basis, isUnnamed, sparesMessages, sparesArchive);
    }

    private static Set<String> without(Set<String> keys, String key) {
        Set<String> rest = new TreeSet<>(keys);
        rest.remove(key);
        return rest;
    }
}
