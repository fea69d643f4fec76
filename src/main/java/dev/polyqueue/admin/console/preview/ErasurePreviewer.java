package dev.polyqueue.admin.console.preview;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.message.SearchScope.Target;
import dev.polyqueue.admin.console.preview.ErasureCounts.InQueue;
import dev.polyqueue.api.ApiRegistry;
import dev.polyqueue.engine.queue.Provider;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Puts the effect and the result of an erasure into words. */
@Component
@ConditionalOnConsole
public final class ErasurePreviewer {

    private static final int MAX_PLACES = 50;

    private final QueueCatalog catalog;
    private final ApiRegistry apis;

    ErasurePreviewer(QueueCatalog catalog, ApiRegistry apis) {
        this.catalog = catalog;
        this.apis = apis;
    }

    /**
     * @param remembered the number of messages in this server's history
     * @param isOneQueue whether the user has named a queue
     */
    public Preview describe(ErasureCounts found, long remembered, boolean isOneQueue) {
        Preview.Builder preview = new Preview.Builder();
        preview.notes.addAll(places(found));
        if (remembered > 0) {
            preview.notes.add(Effect.of("history", remembered, "This server's tail and history will forget #."));
        }
        if (found.replays > 0) {
            preview.notes.add(Effect.of("replayed", found.replays, "# {is a replay|are replays}."));
        }
        preview.notes.add(
                preview.notes.isEmpty()
                        ? Effect.note("nothing", "No messages match.")
                        : Effect.note("meaning", "Nothing is archived, and this cannot be undone."));
        if (found.inFlight > 0) {
            preview.warnings.add(Effect.of("inFlight", found.inFlight, "A consumer may be working on #."));
        }
        if (isOneQueue) {
            preview.warnings.add(Effect.note(
                    "elsewhere",
                    "It covers only what you have named. Matches in other queues, dead-letter queues, consumer groups"
                            + " and topics stay there. To erase those too, name no queue."));
        }
        preview.warnings.add(Effect.note(
                "outOfReach",
                "It cannot reach backups, exports, logs, what consumers have received or functions have answered, or"
                        + " the tail and history of other servers. PostgreSQL keeps deleted rows in its files until"
                        + " it reuses their space."));
        if (found.inQueues.values().stream()
                .anyMatch(each -> each.target().queue().isFifo())) {
            preview.warnings.add(Effect.note(
                    "fifoNames",
                    "FIFO deduplication IDs stay until their window ends, and the names of message groups and"
                            + " channels for up to a day."));
        }
        long messages = found.total();
        return preview.build(
                messages == 0 && remembered > 0
                        ? Effect.phrase("Erase # from the history?", remembered)
                        : Effect.phrase("Erase #?", messages),
                messages);
    }

    /** @param remaining what still matches */
    public String report(long erased, ErasureCounts remaining) {
        String done = Effect.phrase("Erased #.", erased);
        return remaining.total() == 0
                ? done + " No match remains."
                : done
                        + Effect.phrase(
                                " # still {matches|match}, because {it has|they have} arrived or moved meanwhile, or a"
                                        + " task was stopped. %s Erase again.",
                                remaining.total(),
                                places(remaining).stream().map(Effect::text).collect(Collectors.joining(" ")));
    }

    private List<Effect> places(ErasureCounts found) {
        List<Effect> places = new ArrayList<>();
        for (InQueue each : found.inQueues.values()) {
            Target target = each.target();
            Queue queue = target.queue();
            Place place = Place.of(catalog, queue, target.consumerGroup(), target.isArchive());
            String name = queue.consumerGroups().size() > 1
                    ? place + " of " + target.entry().name()
                    : place.toString();
            boolean hasTwin = found.inQueues.values().stream()
                    .map(InQueue::target)
                    .anyMatch(other -> other.queue().key().provider()
                                    == queue.key().provider()
                            && !other.queue().key().region().equals(queue.key().region()));
            String where = queue.key().provider().queueApi()
                    + account(queue.key().provider(), queue.account())
                    + (hasTwin ? ", " + queue.key().region() : "");
            places.add(Effect.of("place", each.messages(), "# {is|are} in %s (%s).", name, where)
                    .in(place));
            if (places.size() == MAX_PLACES) {
                break;
            }
        }
        found.inTopics.entrySet().stream()
                .limit(MAX_PLACES)
                .forEach(each -> places.add(Effect.of(
                        "place",
                        each.getValue(),
                        "# {waits|wait} for a push from the topic %s (%s).",
                        each.getKey().name(),
                        each.getKey().provider().topicApi()
                                + account(
                                        each.getKey().provider(), each.getKey().account()))));
        long others = found.total()
                - places.stream()
                        .mapToLong(place -> Objects.requireNonNull(place.messages()))
                        .sum();
        if (others > 0) {
            places.add(Effect.of("place", others, "# {is|are} in other places."));
        }
        return places;
    }

    private String account(Provider provider, String account) {
        return apis.of(provider).defaultAccount().equals(account) ? "" : ", account " + account;
    }
}
