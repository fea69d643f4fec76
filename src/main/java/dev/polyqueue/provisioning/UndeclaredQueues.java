package dev.polyqueue.provisioning;

import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.platform.spelling.Spelling;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.provisioning.ApiSection.Declarations;
import dev.polyqueue.provisioning.ApiSection.QueueReference;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Warns of subscriptions to queues that no file declares. They are valid, as an application may create the queue. */
final class UndeclaredQueues {

    private final Set<QueueKey> declared;
    private final List<QueueReference> references;

    UndeclaredQueues(List<Declarations> all) {
        this.declared = all.stream().flatMap(Declarations::subscribableQueues).collect(Collectors.toSet());
        this.references = all.stream()
                .flatMap(Declarations::subscribedQueues)
                .filter(reference -> !declared.contains(reference.queue()))
                .toList();
    }

    /** A warning for each queue that does not exist. */
    List<String> missing(Predicate<QueueKey> exists) {
        Problems warnings = new Problems();
        for (QueueReference reference : references) {
            QueueKey queue = reference.queue();
            if (!exists.test(queue)) {
                warnings.add(
                        reference.location(),
                        "the queue \"" + queue.name() + "\" does not exist in this account and region, so it misses"
                                + " this subscription's messages until it is created"
                                + suggestion(queue).orElse(""));
            }
        }
        return warnings.lines();
    }

    /** A warning for each queue whose name is like a declared one. This needs no database. */
    List<String> misspelled() {
        Problems warnings = new Problems();
        for (QueueReference reference : references) {
            String text = "no file declares the queue \"" + reference.queue().name() + "\"";
            suggestion(reference.queue()).ifPresent(hint -> warnings.add(reference.location(), text + hint));
        }
        return warnings.lines();
    }

    Optional<String> suggestion(QueueKey queue) {
        return Spelling.correction(
                        queue.name(),
                        declared.stream()
                                .filter(each -> each.equals(queue.sibling(each.name())))
                                .map(QueueKey::name))
                .map(name -> "; did you mean \"" + name + "\"?");
    }
}
