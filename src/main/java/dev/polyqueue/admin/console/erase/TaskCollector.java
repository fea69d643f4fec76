package dev.polyqueue.admin.console.erase;

import dev.polyqueue.admin.console.catalog.QueueCatalog;
import dev.polyqueue.admin.console.message.SearchScope.Target;
import dev.polyqueue.engine.bulk.BulkAction;
import dev.polyqueue.engine.bulk.BulkPlan;
import dev.polyqueue.engine.bulk.BulkResult;
import dev.polyqueue.engine.bulk.BulkTask;
import dev.polyqueue.engine.bulk.BulkTaskService;
import dev.polyqueue.engine.bulk.TaskOrigin;
import dev.polyqueue.engine.message.search.FoundMessage;
import dev.polyqueue.engine.message.search.MessagePosition;
import dev.polyqueue.engine.message.search.ScanAbortedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Stores the messages of a scan in tasks that are not started, one for each place that has any. */
final class TaskCollector implements MatchFinder.Sink {

    private final ErasureJob job;
    private final BulkTaskService tasks;
    private final QueueCatalog catalog;
    private final List<String> ids = new ArrayList<>();
    private @Nullable Target place;
    private @Nullable BulkTask task;

    TaskCollector(ErasureJob job, BulkTaskService tasks, QueueCatalog catalog) {
        this.job = job;
        this.tasks = tasks;
        this.catalog = catalog;
    }

    @Override
    public void add(Target target, List<FoundMessage> messages, long now) {
        if (place != null && !place.place().equals(target.place())) {
            finish();
        }
        if (task == null && !messages.isEmpty()) {
            place = target;
            task = create(target);
            ids.add(task.id());
        }
        List<MessagePosition> positions =
                messages.stream().map(FoundMessage::position).toList();
        // Even a step without messages shows that the task is alive
        if (task != null && !tasks.select(task, new BulkPlan.Step(positions, BulkResult.NOTHING), false)) {
            throw new ScanAbortedException("The count in " + target.entry().name() + " was interrupted. Try again");
        }
    }

    private BulkTask create(Target target) {
        Map<String, String> filter = new HashMap<>(job.redacted());
        filter.remove("queue");
        TaskOrigin origin = new TaskOrigin(
                catalog.origin(job.caller(), target.queue(), target.consumerGroup(), filter),
                job.user().name(),
                filter,
                ErasureJob.previewer(job.id()));
        BulkAction action = target.isArchive() ? BulkAction.ERASE_ARCHIVED : BulkAction.ERASE;
        return tasks.create(target.queue(), target.consumerGroup(), action, null, origin, false);
    }

    /** Completes the last task, and returns the IDs of all. */
    List<String> finish() {
        if (task != null) {
            tasks.selected(task, null);
        }
        task = null;
        place = null;
        return List.copyOf(ids);
    }

    /** Deletes those of the tasks that have not been started. */
    void discard() {
        ids.forEach(id -> tasks.discard(id, ErasureJob.previewer(job.id())));
    }
}
