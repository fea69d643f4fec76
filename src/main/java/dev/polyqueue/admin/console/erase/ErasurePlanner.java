package dev.polyqueue.admin.console.erase;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.message.SearchScope;
import dev.polyqueue.admin.console.message.SearchScope.Target;
import dev.polyqueue.admin.console.preview.ErasureCounts;
import dev.polyqueue.admin.console.preview.ErasurePreviewer;
import dev.polyqueue.admin.testtools.history.HistoryEraser;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.search.ScanAbortedException;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Selects an erasure's messages, and describes them. */
@Component
@ConditionalOnConsole
final class ErasurePlanner {

    private record Row(SearchScope.Place place, long id) {}

    private final MatchFinder finder;
    private final BulkTaskService tasks;
    private final QueueCatalog catalog;
    private final ErasurePreviewer previewer;
    private final @Nullable HistoryEraser history;

    /** @param history null if the test tools are off */
    ErasurePlanner(
            MatchFinder finder,
            BulkTaskService tasks,
            QueueCatalog catalog,
            ErasurePreviewer previewer,
            @Nullable HistoryEraser history) {
        this.finder = finder;
        this.tasks = tasks;
        this.catalog = catalog;
        this.previewer = previewer;
        this.history = history;
    }

    /** @param store returns false if the erasure has been discarded, which leaves no task behind */
    void plan(ErasureJob job, Predicate<ErasureDetails> store) {
        Plan plan = new Plan(job);
        boolean isStored = false;
        try {
            isStored = store.test(plan.make());
        } finally {
            if (!isStored) {
                plan.collector.discard();
            }
        }
    }

    private final class Plan {

        private final ErasureJob job;
        private final TaskCollector collector;
        private final ErasureCounts counts = new ErasureCounts();
        private final KnownMessages known = new KnownMessages();

        /** The matches that are or have replays, if those may not match themselves. */
        private final KnownMessages replayed = new KnownMessages();

        private final Set<Row> replayedRows = new HashSet<>();
        private long lastPublication;

        Plan(ErasureJob job) {
            this.job = job;
            this.collector = new TaskCollector(job, tasks, catalog);
        }

        ErasureDetails make() {
            boolean findsAllCopies = finder.findsAllCopies(job);
            finder.stored(job, (target, matches, now) -> {
                take(target, matches, now);
                if (!findsAllCopies) {
                    matches.stream().filter(Plan::isReplayed).forEach(found -> noteReplayed(target, found));
                }
            });
            collector.finish();
            if (!replayed.isEmpty()) {
                finder.copies(job, replayed, this::takeFurther);
            }
            List<String> taskIds = collector.finish();
            finder.published(job, (topic, ids) -> {
                counts.add(topic, ids.size());
                lastPublication = ids.stream().reduce(lastPublication, Math::max);
            });
            long remembered = history == null ? 0 : history.count(finder.remembered(job, known));
            return new ErasureDetails(
                    job.redacted(),
                    taskIds,
                    lastPublication,
                    previewer
                            .describe(counts, remembered, job.scope().isOneQueue())
                            .toJson(),
                    null);
        }

        private static boolean isReplayed(FoundMessage found) {
            return found.message().attributes().replayOf() != null
                    || (found.position() instanceof Archived archived && archived.wasReplayed());
        }

        private void noteReplayed(Target target, FoundMessage found) {
            replayed.add(target, found.message());
            replayedRows.add(new Row(target.place(), found.message().id()));
            if (replayed.isFull()) {
                throw new ScanAbortedException("Too many of the matches have been replayed. Choose a shorter period,"
                        + " or use only conditions on bodies and attributes");
            }
        }

        private void takeFurther(Target target, List<FoundMessage> copies, long now) {
            take(
                    target,
                    copies.stream()
                            .filter(found -> !replayedRows.contains(
                                    new Row(target.place(), found.message().id())))
                            .toList(),
                    now);
        }

        private void take(Target target, List<FoundMessage> messages, long now) {
            collector.add(target, messages, now);
            counts.add(target, messages, now);
            messages.forEach(found -> known.add(target, found.message()));
        }
    }
}
