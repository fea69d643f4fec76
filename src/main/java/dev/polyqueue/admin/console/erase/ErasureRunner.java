package dev.polyqueue.admin.console.erase;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.message.SearchScope;
import dev.polyqueue.admin.console.message.SearchScope.Target;
import dev.polyqueue.admin.console.preview.ErasureCounts;
import dev.polyqueue.admin.console.preview.ErasurePreviewer;
import dev.polyqueue.admin.testtools.history.HistoryEraser;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.concurrent.Deadline;
import dev.polyqueue.engine.message.maintenance.LeftoverService;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.MessagePosition.Archived;
import dev.polyqueue.engine.message.search.ScanAbortedException;
import dev.polyqueue.engine.queue.ConsumerGroup;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.topic.PublicationService;
import dev.polyqueue.platform.settings.ConditionalOnConsole;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Runs an erasure's tasks, and checks their work. It follows the previewed messages if they have moved or were
 * replayed, but leaves any other match, and then fails.
 */
@Component
@ConditionalOnConsole
final class ErasureRunner {

    private static final int MAX_ROUNDS = 5;
    private static final int POSITIONS_PER_STEP = 1_000;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(25);

    /** Longer than a failover. */
    private static final Duration MAX_STALL = Duration.ofMinutes(3);

    private final MatchFinder finder;
    private final BulkTaskService tasks;
    private final QueueCatalog catalog;
    private final PublicationService publications;
    private final LeftoverService leftovers;
    private final ErasurePreviewer previewer;
    private final @Nullable HistoryEraser history;

    /** @param history null if the test tools are off */
    ErasureRunner(
            MatchFinder finder,
            BulkTaskService tasks,
            QueueCatalog catalog,
            PublicationService publications,
            LeftoverService leftovers,
            ErasurePreviewer previewer,
            @Nullable HistoryEraser history) {
        this.finder = finder;
        this.tasks = tasks;
        this.catalog = catalog;
        this.publications = publications;
        this.leftovers = leftovers;
        this.previewer = previewer;
        this.history = history;
    }

    /** @param currentScope gives the job's scope with the queues and consumer groups that exist at that time */
    ErasureView run(ErasureJob job, ErasureDetails plan, Supplier<SearchScope> currentScope) {
        return new Run(job).carryOut(plan, currentScope);
    }

    private final class Run {

        private ErasureJob job;
        private final KnownMessages known = new KnownMessages();
        private ErasureCounts remaining = new ErasureCounts();
        private long erased;

        /** Whether a known message may have moved or been replayed since the latest scan. */
        private boolean mayHaveCopies;

        private boolean wasStopped;

        Run(ErasureJob job) {
            this.job = job;
        }

        ErasureView carryOut(ErasureDetails plan, Supplier<SearchScope> currentScope) {
            plan.tasks().forEach(id -> tasks.find(id).ifPresent(this::learn));
            finder.published(job, (topic, ids) -> {
                List<Long> previewed =
                        ids.stream().filter(id -> id <= plan.lastPublication()).toList();
                if (!previewed.isEmpty()) {
                    publications.erase(topic, previewed);
                    erased += previewed.size();
                }
            });
            runTasks(plan.tasks());
            int round = 0;
            boolean isChecked = false;
            while (!isChecked) {
                job = job.in(currentScope.get());
                isChecked = check(++round <= MAX_ROUNDS && !wasStopped);
            }
            finder.published(job, (topic, ids) -> remaining.add(topic, ids.size()));
            leftovers.remove(job.scope().queues(), job.heartbeat());
            tasks.clean(); // the tasks' positions have the names of message groups
            if (history != null) {
                history.erase(finder.remembered(job, known));
            }
            String status = remaining.total() == 0 ? "completed" : "failed";
            return new ErasureView(job.id(), status, previewer.report(erased, remaining), erased, remaining.total());
        }

        private void learn(BulkTask task) {
            Optional<Queue> queue = job.scope().queues().stream()
                    .filter(each -> each.key().equals(task.queue()))
                    .findFirst();
            ConsumerGroup group =
                    queue.flatMap(each -> each.consumerGroup(task.group())).orElse(null);
            for (long passed = 0; group != null && passed < task.selected() && !known.isFull(); ) {
                List<MessagePosition> step = tasks.read(task, task.action().isOnArchive(), passed, POSITIONS_PER_STEP);
                if (step.isEmpty()) {
                    return;
                }
                for (MessagePosition position : step) {
                    known.add(queue.orElseThrow(), group, position.id());
                    if (position instanceof Archived archived) {
                        known.add(queue.orElseThrow(), group, archived.originId());
                    }
                }
                passed += step.size();
                job.heartbeat().run();
            }
        }

        /**
         * Counts what remains. Returns false if it has erased more, so that the count is outdated.
         *
         * @param follows whether to erase known messages that it finds
         */
        private boolean check(boolean follows) {
            if (follows && mayHaveCopies && !finder.findsAllCopies(job)) {
                erase(collector -> finder.copies(job, known, collector));
                return false;
            }
            remaining = new ErasureCounts();
            return !erase(collector -> finder.stored(job, (target, matches, now) -> {
                collector.add(target, known(target, matches, follows), now);
                remaining.add(target, matches, now);
            }));
        }

        private List<FoundMessage> known(Target target, List<FoundMessage> matches, boolean follows) {
            return matches.stream()
                    .filter(found -> follows && known.includes(target, found.message()))
                    .toList();
        }

        /** Runs tasks for what a scan finds, and returns whether it has found anything. */
        private boolean erase(Consumer<MatchFinder.Sink> scan) {
            TaskCollector collector = new TaskCollector(job, tasks, catalog);
            try {
                scan.accept((target, messages, now) -> {
                    collector.add(target, messages, now);
                    messages.forEach(found -> known.add(target, found.message()));
                });
                List<String> ids = collector.finish();
                runTasks(ids);
                return !ids.isEmpty();
            } finally {
                collector.discard();
            }
        }

        private void runTasks(List<String> ids) {
            mayHaveCopies = !ids.isEmpty();
            for (String id : ids) {
                tasks.start(id, null);
                job.heartbeat().run();
            }
            ids.forEach(id -> await(id).ifPresent(task -> {
                erased += task.result().done();
                wasStopped |= task.status() == BulkTask.Status.CANCELLED;
            }));
        }

        /** Empty if the task's queue has been deleted. */
        private Optional<BulkTask> await(String id) {
            Deadline stall = Deadline.after(MAX_STALL);
            long handled = 0;
            while (true) {
                job.heartbeat().run();
                Optional<BulkTask> task = tasks.find(id);
                if (task.isEmpty() || task.get().status() != BulkTask.Status.RUNNING) {
                    return task;
                }
                if (task.get().result().total() > handled) {
                    handled = task.get().result().total();
                    stall = Deadline.after(MAX_STALL);
                } else if (stall.hasPassed()) {
                    throw new ScanAbortedException("A task makes no progress");
                }
                Deadline.after(POLL_INTERVAL).await();
            }
        }
    }
}
