package dev.polyqueue.admin.console;

import dev.polyqueue.api.ApiNames;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueKey;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.queue.QueueSettings.Redrive;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * All queues of all APIs. Reads them again when one has changed, but with thousands of queues
 * only so often that it takes 5 % of the time.
 */
@Component
@ConditionalOnConsole
final class QueueCatalog {

    private static final int MANY_QUEUES = 2_000;
    private static final int COST_FACTOR = 20;

    /**
     * A queue in the list.
     *
     * @param name as its owner has chosen it
     * @param sources names of the queues that use it as their dead-letter queue
     */
    record Entry(Queue queue, String name, List<String> sources) {

        /** Whether its name contains a text, in any case. */
        boolean isNamedLike(String part) {
            return name.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
        }
    }

    private final QueueService queues;
    private final ApiNames apis;
    private List<Entry> entries = List.of();
    private volatile Map<QueueKey, List<String>> sources = Map.of();
    private long changeNumber = Long.MIN_VALUE;
    private long readAgainAt = System.nanoTime();

    QueueCatalog(QueueService queues, ApiNames apis) {
        this.queues = queues;
        this.apis = apis;
    }

    synchronized List<Entry> all() {
        long start = System.nanoTime();
        if (start - readAgainAt >= 0) {
            long number = queues.changeNumber();
            if (number != changeNumber) {
                entries = read();
                changeNumber = number;
                long end = System.nanoTime();
                readAgainAt = entries.size() < MANY_QUEUES ? end : end + COST_FACTOR * (end - start);
            }
        }
        return entries;
    }

    /** Lets the next call see all changes, whatever it costs. */
    synchronized void refresh() {
        readAgainAt = System.nanoTime();
    }

    private List<Entry> read() {
        List<Queue> all = queues.all();
        Map<QueueKey, List<String>> users = new HashMap<>();
        for (Queue queue : all) {
            Redrive redrive = queue.settings().redrive();
            if (redrive != null && redrive.deadLetterQueue() != null) {
                users.computeIfAbsent(queue.key().sibling(redrive.deadLetterQueue()), key -> new ArrayList<>())
                        .add(queue.key().name());
            }
        }
        users.values().forEach(Collections::sort);
        sources = users;
        return all.stream().map(this::entry).toList();
    }

    private Entry entry(Queue queue) {
        return new Entry(queue, apis.queueName(queue), sources.getOrDefault(queue.key(), List.of()));
    }

    /**
     * Finds a queue in its current state.
     *
     * @throws InvalidRequestException if there is none, or several
     */
    Queue find(QueueReference reference) {
        return Optional.ofNullable(reference.key()).flatMap(queues::find).orElseGet(() -> findByName(reference));
    }

    /**
     * Finds a queue that is to be emptied or deleted.
     *
     * @throws InvalidRequestException if the account is missing, because the only queue with that name may be someone else's
     */
    Queue findToChange(QueueReference reference) {
        if (reference.account() == null) {
            throw new InvalidRequestException("Name the account of the queue too, such as account="
                    + find(reference).account());
        }
        return find(reference);
    }

    private Queue findByName(QueueReference reference) {
        List<Entry> fitting = fitting(reference);
        if (fitting.isEmpty()) {
            refresh(); // it may be new
            fitting = fitting(reference);
        }
        if (fitting.size() > 1) {
            throw new InvalidRequestException("There are several queues " + reference.queue()
                    + ". Add api, account or region: "
                    + fitting.stream()
                            .limit(5)
                            .map(entry -> entry.queue().key())
                            .map(key -> "api=%s&account=%s&region=%s"
                                    .formatted(key.provider().queueApi(), key.account(), key.region()))
                            .collect(Collectors.joining(", ")));
        }
        return fitting.stream()
                .findFirst()
                .flatMap(entry -> queues.find(entry.queue().key()))
                .orElseThrow(() -> InvalidRequestException.notFound("There is no queue " + reference.queue()));
    }

    private List<Entry> fitting(QueueReference reference) {
        return all().stream()
                .filter(entry -> reference.fits(entry.queue().key(), entry.name()))
                .toList();
    }

    /** Finds a queue as it is in the list, but in its current state. */
    Entry findEntry(QueueReference reference) {
        Queue queue = find(reference);
        all();
        return entry(queue);
    }
}
