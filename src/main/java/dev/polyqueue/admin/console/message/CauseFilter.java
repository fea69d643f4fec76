package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.console.message.DeadLetterCause.Kind;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.platform.condition.Condition;
import dev.polyqueue.platform.condition.Operator;
import dev.polyqueue.platform.http.InvalidRequestException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects messages by why they are dead letters. An empty kind stands for {@code none}.
 *
 * @param wanted a message has only one cause, so it needs any one of these, if there are any
 */
record CauseFilter(Set<Optional<Kind>> wanted, Set<Optional<Kind>> unwanted) {

    /** @param conditions each with one cause, or with several that are separated by commas */
    static CauseFilter of(List<Condition> conditions) {
        Set<Optional<Kind>> wanted = new HashSet<>();
        Set<Optional<Kind>> unwanted = new HashSet<>();
        for (Condition condition : conditions) {
            for (String name : condition.value().split(",", -1)) {
                (condition.operator() == Operator.EQUAL ? wanted : unwanted).add(kind(name.strip()));
            }
        }
        return new CauseFilter(wanted, unwanted);
    }

    private static Optional<Kind> kind(String name) {
        Optional<Kind> kind = Stream.of(Kind.values())
                .filter(each -> each.name().replace("_", "").equalsIgnoreCase(name))
                .findFirst();
        if (kind.isEmpty() && !name.equals("none")) {
            throw new InvalidRequestException("cause must be lateDelete, lateExtension, released, timeoutChanged,"
                    + " noResponse, functionFailed, pushFailed, unknown or none, not " + name);
        }
        return kind;
    }

    boolean isEmpty() {
        return wanted.isEmpty() && unwanted.isEmpty();
    }

    /** As in a {@link Comparison}, {@code !=} needs a cause to compare. */
    boolean test(Message message, ConsumerGroup group) {
        if (isEmpty()) {
            return true;
        }
        Optional<Kind> kind = DeadLetterCause.of(message, group).map(DeadLetterCause::kind);
        return (wanted.isEmpty() ? kind.isPresent() : wanted.contains(kind)) && !unwanted.contains(kind);
    }
}
