package dev.polyqueue.admin.console.preview;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.message.ConsoleMessageFilter;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkEffect;
import dev.polyqueue.engine.bulk.BulkEffect.Caveat;
import dev.polyqueue.engine.bulk.BulkEffect.Destination;
import dev.polyqueue.engine.bulk.BulkResult;
import dev.polyqueue.engine.bulk.SkipReason;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.text.CaseUtils;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Puts the effect of a delete, release, redrive or replay into words. */
@Component
@ConditionalOnConsole
public final class BulkPreviewer {

    /** Looking for copies may add this fraction to a count's time. */
    private static final int COPY_SHARE = 10;

    private final QueueCatalog catalog;
    private final CopyFinder copies;
    private final ClockRegistry clocks;

    BulkPreviewer(QueueCatalog catalog, CopyFinder copies, ClockRegistry clocks) {
        this.catalog = catalog;
        this.copies = copies;
        this.clocks = clocks;
    }

    /**
     * @param searched null if the messages were chosen by their keys, or by an earlier selection
     * @param countedIn how long it took to count them
     */
    public Preview describe(BulkEffect effect, @Nullable ConsoleMessageFilter searched, Duration countedIn) {
        Preview.Builder preview = new Preview.Builder();
        effect.destinations().forEach(destination -> addDestination(preview, effect, destination));
        effect.left().forEach((reason, messages) -> preview.left.add(left(effect.queue(), reason, messages)));
        effect.caveats().forEach((caveat, messages) -> preview.warnings.add(caveat(effect, caveat, messages)));
        if (effect.messages() > 0) {
            Stream.ofNullable(meaning(effect))
                    .map(template -> Effect.phrase(template, effect.messages(), messageGroup(effect.queue())))
                    .forEach(text -> preview.notes.add(Effect.note("meaning", text)));
        } else if (effect.left().isEmpty()) {
            preview.notes.add(Effect.note("nothing", "No messages match here."));
        }
        if (effect.action().deletes()) {
            preview.warnings.addAll(copies.find(effect, searched, countedIn.dividedBy(COPY_SHARE)));
        }
        return preview.build(question(effect), effect.messages());
    }

    /** Says why an action has skipped messages. Unlike a preview, it cannot tell the causes apart. */
    public static List<String> reasons(BulkAction action, BulkResult result) {
        String changed = switch (action) {
            case SELECT, DELETE, RELEASE, REDRIVE -> "in flight, or received or gone since the selection";
            case ERASE, ERASE_ARCHIVED -> "moved or gone since the selection";
            case DELETE_ARCHIVED -> "no longer in the archive, or its replay is still in a queue";
            case REPLAY ->
                "replayed already, deleted by an operator, behind a later FIFO replay, or no longer in the archive";
        };
        return Stream.of(
                        Map.entry(changed, result.skipped()),
                        Map.entry("no source queue to return to", result.withoutSource()))
                .filter(each -> each.getValue() > 0)
                .map(each -> Effect.phrase("Skipped #: %s.", each.getValue(), each.getKey()))
                .toList();
    }

    private String question(BulkEffect effect) {
        String template = switch (effect.action()) {
            case SELECT, ERASE, ERASE_ARCHIVED ->
                throw new IllegalArgumentException(effect.action() + " has no such preview");
            case DELETE, DELETE_ARCHIVED -> "Delete #?";
            case RELEASE -> "Release #?";
            case REPLAY -> "Replay #?";
            case REDRIVE -> "Redrive #%s?";
        };
        return Effect.phrase(template, effect.messages(), route(effect));
    }

    /** Such as " from billing-dlq to billing". */
    private String route(BulkEffect effect) {
        List<Destination> all = effect.destinations();
        if (all.size() != 1) {
            return all.isEmpty() ? "" : " to " + all.size() + " queues";
        }
        String to = " to " + place(all.getFirst());
        return effect.group().isDeadLetterGroup()
                ? " from " + catalog.shownName(effect.queue(), effect.group()) + to
                : to;
    }

    private Place place(Destination destination) {
        return Place.of(catalog, destination.queue(), destination.group(), destination.archivedFor() != null);
    }

    private void addDestination(Preview.Builder preview, BulkEffect effect, Destination destination) {
        Place place = place(destination);
        long messages = destination.messages();
        Duration archivedFor = destination.archivedFor();
        if (archivedFor != null) {
            String template = "The archive will keep {it|them} for %s, unless you delete {it|them} there too.";
            preview.destinations.add(Effect.of("archive", messages, template, Effect.words(archivedFor))
                    .in(place));
            return;
        }
        String template = effect.action() == BulkAction.REPLAY
                ? "The consumers of %s will get {it|them} again, and nobody else will."
                : "# {returns|return} to %s.";
        preview.destinations.add(Effect.of("queue", messages, template, place).in(place));
        Queue queue = destination.queue();
        ConsumerGroup group = destination.group();
        if (!group.isDeadLetterGroup() && !group.enabled()) {
            String text = place + " is disabled, so its consumers get nothing until you enable it.";
            preview.warnings.add(Effect.note("disabled", text).in(place));
        }
        if (queue.pausedUntil(group) > clocks.now(queue.account())) {
            String text = place + " is paused, so its consumers get nothing until that ends.";
            preview.notes.add(Effect.note("paused", text).in(place));
        }
    }

    private static @Nullable String meaning(BulkEffect effect) {
        return switch (effect.action()) {
            case SELECT, REDRIVE, ERASE, ERASE_ARCHIVED -> null;
            case DELETE -> effect.destinations().isEmpty() ? "This cannot be undone." : null;
            case DELETE_ARCHIVED -> "A message and its archived replays are deleted together. This cannot be undone.";
            case REPLAY -> "The archive keeps {it|them}.";
            case RELEASE ->
                effect.queue().isFifo()
                        ? "All messages in flight in a %s are released together. Consumers can then receive them in"
                                + " order, even if another consumer is still processing them."
                        : "Consumers can receive {it|them} immediately, even if another consumer is still processing"
                                + " {it|them}.";
        };
    }

    private static Effect left(Queue queue, SkipReason reason, long messages) {
        String because = switch (reason) {
            case CHANGED -> "{it has|they have} been received, moved or deleted since you chose {it|them}";
            case IN_FLIGHT -> "{it is|they are} %1$s";
            case DELAYED -> "{it is|they are} delayed";
            case BLOCKED -> "an earlier message in {its|their} %2$s is %1$s or delayed";
            case BATCH_RECEIVED -> "another message in {its|their} %2$s has been received since";
            case NO_SOURCE -> "{it has|they have} no source queue to return to";
            case SOURCE_MISSING -> "{its|their} source queue is gone, or has another type now";
            case REPLAY_WAITING -> "an earlier replay is still in the queue, or is a dead letter";
            case OVERTAKEN -> "a later message's replay is waiting in the same %2$s";
            case REMOVED, REPLAY_REMOVED ->
                "an operator has deleted {it|them}" + (reason == SkipReason.REMOVED ? "" : " after a replay")
                        + ". To replay {it|them}, tick {it|them} or filter by outcome=removed";
            case SAME_MESSAGE -> "a message and its replays are sent only once";
            case REPLAYED -> "{it has|they have} been replayed already";
            case VISIBLE -> "{it is|they are} not hidden";
            case EXPIRED -> "{it has|they have} expired";
        };
        return Effect.of(
                kind(reason),
                messages,
                "# will be skipped, because " + because + ".",
                Effect.inFlight(queue),
                messageGroup(queue));
    }

    private static Effect caveat(BulkEffect effect, Caveat caveat, long messages) {
        String template = switch (caveat) {
            case FINISHED -> "A consumer has already finished #, but too late. {It|They} may be processed again.";
            case IN_FLIGHT ->
                messages == effect.messages()
                        ? "A consumer may be working on {it|them}."
                        : "A consumer may be working on #.";
            case DELAYED -> "It also ends the delay of #.";
            case REST_OF_BATCH -> "It also releases # from the same batch.";
            case REPLAYED ->
                switch (effect.action()) {
                    case REPLAY -> "# {has|have} been replayed already, and would arrive once more.";
                    case DELETE_ARCHIVED -> "# {has|have} been replayed. The archived replays go too.";
                    default -> "# {is a replay|are replays}. Any original in the archive stays there.";
                };
        };
        return Effect.of(kind(caveat), messages, template);
    }

    private static String kind(Enum<?> constant) {
        return CaseUtils.toCamelCase(constant.name(), false, '_');
    }

    private static String messageGroup(Queue queue) {
        return queue.hasFifoChannels() ? "channel" : "message group";
    }
}
