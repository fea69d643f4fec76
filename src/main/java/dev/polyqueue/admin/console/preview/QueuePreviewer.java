package dev.polyqueue.admin.console.preview;

import static dev.polyqueue.engine.message.search.AgeCountService.MAX_COUNTED;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.function.FunctionCatalog;
import dev.polyqueue.engine.message.archive.ArchivePolicy;
import dev.polyqueue.engine.message.archive.ArchiveService;
import dev.polyqueue.engine.message.archive.ArchiveUsage;
import dev.polyqueue.engine.message.search.AgeCount;
import dev.polyqueue.engine.message.search.AgeCountService;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Pause;
import dev.polyqueue.engine.queue.PauseService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import dev.polyqueue.provisioning.Losses;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Describes what a pause, a shorter period, a purge or a deletion does to a queue's messages. */
@Component
@ConditionalOnConsole
public final class QueuePreviewer {

    private final QueueCatalog catalog;
    private final AgeCountService ages;
    private final ArchivePolicy policy;
    private final ArchiveService archives;
    private final FunctionCatalog functions;
    private final ClockRegistry clocks;

    QueuePreviewer(
            QueueCatalog catalog,
            AgeCountService ages,
            ArchivePolicy policy,
            ArchiveService archives,
            FunctionCatalog functions,
            ClockRegistry clocks) {
        this.catalog = catalog;
        this.ages = ages;
        this.policy = policy;
        this.archives = archives;
        this.functions = functions;
        this.clocks = clocks;
    }

    /** @param now the time on the account's clock, from which the pause's end was computed */
    public Preview pause(Queue queue, Pause pause, long now) {
        Preview.Builder preview = new Preview.Builder();
        List<ConsumerGroup> groups =
                queue.allConsumerGroups().stream().filter(pause::covers).toList();
        boolean isWhole = queue.isWhollyPausedBy(pause);
        String stops = triggers(queue).isEmpty() ? "" : ", and triggers stop";
        String scope = !isWhole ? rest(queue) : groups.size() > 1 ? " This pauses all consumer groups." : "";
        preview.notes.add(Effect.note(
                "meaning",
                "Receives find nothing" + stops + ". Messages still arrive, and consumers can finish those that they"
                        + " have." + scope));
        Duration retention = queue.settings().retention();
        AgeCount held = ages.inQueue(queue, groups, now, queue.expiredUntil(pause.until()), MAX_COUNTED);
        preview.notes.add(firstExpiry(held, retention, now));
        if (pause.isTimed() && held.older() > 0) {
            preview.warnings.add(Effect.of(
                    "expireDuringPause", held.older(), held.isComplete(), "# will expire before the pause ends."));
        }
        if (pause.isTimed() && pause.until() - now >= retention.toMillis()) {
            preview.warnings.add(Effect.note(
                    "longerThanRetention", "The pause outlasts the retention period, so new messages can expire too."));
        }
        queue.pausesAt(now).stream()
                .filter(old -> PauseService.replaces(pause, old, queue) && old.until() > pause.until())
                .forEach(old -> preview.warnings.add(shortened(old)));
        return preview.build(
                "Pause " + (isWhole ? name(queue) : place(queue, groups.getFirst())) + "?", held.messages());
    }

    private static Effect firstExpiry(AgeCount held, Duration retention, long now) {
        Long oldest = held.oldest();
        String rule = "Messages still expire after %s. ";
        if (oldest == null) {
            return Effect.of("expiry", 0, rule + "There are none now.", Effect.words(retention));
        }
        long expiry = oldest + retention.toMillis();
        String template = rule + (held.messages() == 1 ? "The only message" : "The oldest of #") + " expires in %s"
                + (held.isComplete() ? "." : " or sooner.");
        String left = Effect.words(Duration.ofMillis(expiry - now));
        return Effect.of("expiry", held.messages(), held.isComplete(), template, Effect.words(retention), left)
                .at(expiry);
    }

    private static Effect shortened(Pause old) {
        String end = old.isTimed()
                ? Instant.ofEpochMilli(old.until())
                        .truncatedTo(ChronoUnit.SECONDS)
                        .toString()
                : "it is resumed";
        Effect effect =
                Effect.note("shortensPause", "It is already paused until " + end + ". This shortens that pause.");
        return old.isTimed() ? effect.at(old.until()) : effect;
    }

    /**
     * Has warnings only if the new periods delete messages earlier.
     *
     * @param archive the new period of the archive; zero for none
     */
    public Preview settings(Queue queue, Duration retention, Duration archive) {
        Preview.Builder preview = new Preview.Builder();
        long now = clocks.now(queue.account());
        long lost = 0;
        if (retention.compareTo(queue.settings().retention()) < 0) {
            AgeCount stored =
                    ages.inQueue(queue, queue.allConsumerGroups(), now, now - retention.toMillis(), MAX_COUNTED);
            lost += addShorter(preview, "retention", "queue", stored, retention);
            if (stored.messages() > 0 && !archive.isZero()) {
                preview.notes.add(Effect.note(
                        "archive", "The archive will keep expired messages for " + Effect.words(archive) + "."));
            }
        }
        if (Losses.keptLongerThan(archive, queue, archives) > 0) {
            AgeCount stored = ages.inArchives(queue, now - archive.toMillis(), MAX_COUNTED);
            lost += addShorter(preview, "archive", "archive", stored, archive);
        }
        String template =
                preview.warnings.isEmpty() ? "Change the settings of %s?" : "Shorten how long %s keeps messages?";
        return preview.build(template.formatted(name(queue)), lost);
    }

    /** Returns how many messages go at once. */
    private static long addShorter(
            Preview.Builder preview, String setting, String holder, AgeCount stored, Duration period) {
        long younger = stored.messages() - stored.older();
        String age = Effect.words(period);
        if (stored.older() > 0) {
            // A hidden message that has expired is deleted only when it would have become visible
            String template = "# in the %s {is|are} older than %s, and will "
                    + (holder.equals("queue") ? "expire" : "be deleted") + " at once.";
            preview.warnings.add(
                    Effect.of(setting + "Now", stored.older(), stored.isComplete(), template, holder, age));
        }
        if (younger > 0) {
            String template = "# in the %s will be deleted earlier, at the age of %s.";
            preview.warnings.add(Effect.of(setting + "Earlier", younger, stored.isComplete(), template, holder, age));
        }
        return stored.older();
    }

    /** @param group null for the whole queue, with its dead-letter groups */
    public Preview purge(Queue queue, @Nullable ConsumerGroup group) {
        Preview.Builder preview = new Preview.Builder();
        List<ConsumerGroup> groups = group == null ? queue.allConsumerGroups() : List.of(group);
        String name = group == null ? name(queue) : place(queue, group).name();
        AgeCount stored = count(queue, groups);
        String kind = group != null && group.isDeadLetterGroup()
                ? "dead-letter queue"
                : group != null && queue.consumerGroups().size() > 1 ? "consumer group" : "queue";
        String others = "";
        if (groups.size() < queue.allConsumerGroups().size()) {
            others = kind.equals("queue") ? " Its dead letters are kept." : rest(queue);
        }
        String template = "This deletes all messages in the %s “%s”, including those that are %s.%s It has # now.";
        preview.notes.add(Effect.of(
                "meaning",
                stored.messages(),
                stored.isComplete(),
                template,
                kind,
                name,
                Effect.inFlight(queue),
                others));
        if (!policy.periodOf(queue).isZero() || archived(queue, groups) > 0) {
            preview.notes.add(Effect.note(
                    "archive", "They are not archived. The archive keeps the messages that it already has."));
        }
        return preview.build("Purge " + name + "?", stored.messages());
    }

    /** @param group a consumer group; null for the whole queue */
    public Preview deletion(Queue queue, @Nullable ConsumerGroup group) {
        Preview.Builder preview = new Preview.Builder();
        List<ConsumerGroup> owners = group == null ? queue.consumerGroups() : List.of(group);
        List<ConsumerGroup> deadLetters = owners.stream()
                .flatMap(owner -> queue.deadLetterGroup(owner).stream())
                .toList();
        AgeCount stored = count(queue, owners);
        String template = "This deletes the %s and all its messages. It has # now.";
        preview.notes.add(Effect.of(
                "meaning",
                stored.messages(),
                stored.isComplete(),
                template,
                group == null ? "queue" : "consumer group"));
        long lost = stored.messages();
        for (ConsumerGroup each : deadLetters) {
            AgeCount dead = count(queue, List.of(each));
            lost += dead.messages();
            if (dead.messages() > 0) {
                Place place = place(queue, each);
                String also = "It also deletes the group’s dead letters: # in %s.";
                preview.warnings.add(Effect.of("deadLetters", dead.messages(), dead.isComplete(), also, place)
                        .in(place));
            }
        }
        long archived = archived(queue, owners) + archived(queue, deadLetters);
        if (archived > 0) {
            preview.warnings.add(Effect.of("archive", archived, "It also deletes the archive, with #."));
        }
        if (group == null) {
            addUsers(preview, "sources", "It is the dead-letter queue of ", catalog.sources(queue));
            addUsers(preview, "triggers", "It triggers ", triggers(queue));
        }
        return preview.build("Delete " + (group == null ? name(queue) : place(queue, group)) + "?", lost + archived);
    }

    private static void addUsers(Preview.Builder preview, String kind, String start, List<String> names) {
        if (!names.isEmpty()) {
            preview.warnings.add(Effect.note(kind, start + String.join(", ", names) + "."));
        }
    }

    private List<String> triggers(Queue queue) {
        return functions.mappings(queue.key()::equals).stream()
                .map(mapping -> functions.describe(mapping).function())
                .toList();
    }

    private AgeCount count(Queue queue, List<ConsumerGroup> groups) {
        long now = clocks.now(queue.account());
        return ages.inQueue(queue, groups, now, now, MAX_COUNTED);
    }

    private long archived(Queue queue, List<ConsumerGroup> groups) {
        Map<Integer, ArchiveUsage> usage = archives.usage(List.of(queue));
        return groups.stream()
                .flatMap(group -> Stream.ofNullable(usage.get(group.id())))
                .mapToLong(ArchiveUsage::messages)
                .sum();
    }

    private String rest(Queue queue) {
        return " The rest of “" + name(queue) + "” is not affected.";
    }

    private String name(Queue queue) {
        return catalog.name(queue);
    }

    private Place place(Queue queue, ConsumerGroup group) {
        return Place.of(catalog, queue, group, false);
    }
}
