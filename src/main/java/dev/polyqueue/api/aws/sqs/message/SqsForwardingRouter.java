package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.sqs.queue.Forwarding;
import dev.polyqueue.engine.concurrent.LogRateLimiter;
import dev.polyqueue.engine.message.NewMessage;
import dev.polyqueue.engine.message.service.SendRequest;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.platform.AccountWarningLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Finds the queues that store a message when queues copy or move their messages to others. */
@Component
class SqsForwardingRouter {

    private static final Logger log = LoggerFactory.getLogger(Forwarding.class);

    private final QueueService queues;
    private final AccountWarningLog warnings;
    private final LogRateLimiter logLimiter = LogRateLimiter.once();

    SqsForwardingRouter(QueueService queues, AccountWarningLog warnings) {
        this.queues = queues;
        this.warnings = warnings;
    }

    /**
     * Builds a send request for each queue that stores the messages. The sender's results come from the first one.
     * Queues that only forward get a request without messages, so that the engine notices if another server has changed
     * them.
     *
     * @param messages returns the messages for one of the storing queues
     */
    List<SendRequest> requests(Queue queue, Function<Queue, List<NewMessage>> messages) {
        Map<QueueKey, Queue> visited = new LinkedHashMap<>();
        Map<QueueKey, Queue> destinations = new LinkedHashMap<>();
        Deque<Queue> copies = new ArrayDeque<>(List.of(queue));
        while (!copies.isEmpty()) {
            Queue destination = follow(copies.remove(), visited, copies);
            destinations.putIfAbsent(destination.key(), destination);
        }
        visited.keySet().removeAll(destinations.keySet());
        List<SendRequest> requests = new ArrayList<>();
        for (Queue destination : destinations.values()) {
            requests.add(new SendRequest(destination, messages.apply(destination)));
        }
        visited.values().forEach(forwarder -> requests.add(new SendRequest(forwarder, List.of())));
        return requests;
    }

    /**
     * Follows {@code moveTo} from a queue to the one that stores the message, and collects the {@code copyTo} targets
     * on the way. Queue files with a cycle are rejected, but two servers with different files can create one. The
     * message then stays in a queue of the cycle.
     */
    private Queue follow(Queue start, Map<QueueKey, Queue> visited, Collection<Queue> copies) {
        Set<QueueKey> moved = new HashSet<>();
        Queue queue = start;
        while (true) {
            if (visited.putIfAbsent(queue.key(), queue) == null) {
                target(queue, Forwarding.COPY_TO).ifPresent(copies::add);
            }
            Optional<Queue> next = target(queue, Forwarding.MOVE_TO);
            if (next.isEmpty() || !moved.add(next.get().key())) {
                return queue;
            }
            queue = next.get();
        }
    }

    /**
     * The target of {@code copyTo} or {@code moveTo}; empty if none is set or the target does not exist. Messages
     * then stay in this queue, and new messages are forwarded again once the target exists.
     */
    private Optional<Queue> target(Queue queue, Forwarding forwarding) {
        Optional<QueueKey> key = forwarding.target(queue);
        Optional<Queue> target = key.flatMap(queues::find);
        if (key.isPresent() && target.isEmpty()) {
            String name = queue.key().name();
            String warning =
                    "The SQS queue %s, which is the %s target of %s, does not exist. Messages stay in %s until it is created"
                            .formatted(key.get().name(), forwarding.key(), name, name);
            warnings.add(queue.key().account(), warning);
            if (logLimiter.tryAcquire(key.get())) {
                log.warn(warning);
            }
        }
        return target;
    }
}
