package dev.polyqueue.provisioning;

import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.QueueKey;
import java.util.List;
import java.util.Optional;

/**
 * Identifies a declared object in all files and accounts. IDs are stored, so their format must not change.
 *
 * @param text the kind and the names, separated by spaces, and then a slash and a child's name, if it is one
 */
public record DeclarationId(String text) {

    public static final String SNS_TOPIC = "sns-topic";
    public static final String MNS_TOPIC = "mns-topic";
    public static final String FUNCTION = "function";

    /** Has a queue's names, and a child for each function that the queue triggers. */
    public static final String TRIGGERS = "triggers-of";

    /** @param names without spaces or slashes */
    public static DeclarationId of(String kind, String... names) {
        return new DeclarationId(kind + " " + String.join(" ", names));
    }

    /** The ID of something that belongs to this object, such as a topic's subscription. */
    public DeclarationId child(String name) {
        return new DeclarationId(text + "/" + name);
    }

    /** The object that this one belongs to, or else this one. */
    DeclarationId root() {
        return new DeclarationId(text.split("/", 2)[0]);
    }

    public boolean isOf(String kind) {
        return text.startsWith(kind + " ");
    }

    boolean isSubscription() {
        return text.contains("/") && (isOf(SNS_TOPIC) || isOf(MNS_TOPIC));
    }

    boolean isTrigger() {
        return isOf(TRIGGERS);
    }

    /** Whether a file can remove it. */
    boolean isRemovable() {
        return isSubscription() || isTrigger();
    }

    /** A trigger's function. */
    DeclarationId function() {
        List<String> names = names();
        return of(FUNCTION, names.get(0), names.get(1), names.getLast());
    }

    /** The name that {@link #child} was given; empty unless this is a child of the parent. */
    public Optional<String> nameIn(DeclarationId parent) {
        String prefix = parent.child("").text;
        return text.startsWith(prefix) ? Optional.of(text.substring(prefix.length())) : Optional.empty();
    }

    /** The key of a queue whose names are its account, its region and its own. */
    public QueueKey queue(Provider provider) {
        List<String> names = names();
        return new QueueKey(provider, names.get(0), names.get(1), names.get(2));
    }

    /** The names that follow the kind. A child's own name is the last. */
    public List<String> names() {
        return List.of(text.substring(text.indexOf(' ') + 1).split("[ /]", -1));
    }
}
