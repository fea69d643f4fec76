package dev.polyqueue.admin.console.message;

import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Selects messages by why they are dead letters. */
@Component
@ConditionalOnConsole
public final class DeadLetterCauseFinder {

    private final ApiRegistry apis;

    DeadLetterCauseFinder(ApiRegistry apis) {
        this.apis = apis;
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
        return filter.and(message ->
                DeadLetterCause.of(message, group).map(DeadLetterCause::kind).equals(kind));
    }
}
