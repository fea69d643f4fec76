package dev.polyqueue.admin.console.message;

import dev.polyqueue.admin.testtools.history.DeadLetterCause;
import dev.polyqueue.admin.testtools.history.MessageHistory;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.message.Message;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Says why messages are dead letters, and selects them by that. */
@Component
@ConditionalOnConsole
public final class DeadLetterCauseFinder {

    private final ApiRegistry apis;
    private final @Nullable MessageHistory history;

    /** @param history null if the test tools are off */
    DeadLetterCauseFinder(ApiRegistry apis, @Nullable MessageHistory history) {
        this.apis = apis;
        this.history = history;
    }

    /** Reads the history once, and returns each message's cause; empty if it is not known to be a dead letter. */
    Function<Message, Optional<DeadLetterCause>> in(Queue queue, ConsumerGroup group) {
        LongFunction<Optional<DeadLetterCause>> recorded =
                history == null ? id -> Optional.empty() : history.causes(queue, group);
        return message -> recorded.apply(message.id())
                .or(() -> Optional.of(history == null ? DeadLetterCause.HISTORY_OFF : DeadLetterCause.NOT_RECORDED)
                        .filter(unknown -> message.deadLetterSource() != null || group.isDeadLetterGroup()));
    }

    /**
     * Like {@link ConsoleMessageFilter#of}, but also takes the parameter {@code cause}.
     *
     * @throws InvalidRequestException if a parameter is unknown or invalid
     */
    public ConsoleMessageFilter filter(Map<String, String> parameters, Queue queue, ConsumerGroup group) {
        Map<String, String> others = new HashMap<>(parameters);
        String wanted = others.remove("cause");
        ConsoleMessageFilter filter = ConsoleMessageFilter.of(others, apis.of(queue));
        if (wanted == null || wanted.isEmpty()) {
            return filter;
        }
        Optional<DeadLetterCause.Kind> kind = Stream.of(DeadLetterCause.Kind.values())
                .filter(each -> each.name().replace("_", "").equalsIgnoreCase(wanted))
                .findFirst();
        if (kind.isEmpty() && !wanted.equals("none")) {
            throw new InvalidRequestException("cause must be lateDelete, lateExtension, released, timeoutChanged,"
                    + " noResponse, functionFailed, pushFailed, unknown or none, not " + wanted);
        }
        Function<Message, Optional<DeadLetterCause>> causes = in(queue, group);
        return filter.and(
                message -> causes.apply(message).map(DeadLetterCause::kind).equals(kind));
    }
}
