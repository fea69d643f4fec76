package dev.polyqueue.provisioning;

import dev.polyqueue.engine.applied.AppliedFileService;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.rollcall.RollCallService;
import dev.polyqueue.engine.transaction.DefinitionLimit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Applies this server's own files when it starts, and knows what that has left undone. */
@Component
public class ServerFileService {

    private static final int MAX_PROBLEMS = 100;

    /** For a second look at the files. The start has already decided whether an earlier version could return. */
    private static final Occasion REVIEW = new Occasion(true, (_, _) -> true);

    private final AppliedFileService records;
    private final RollCallService rollCall;
    private final DefinitionLimit limit;
    private final QueueService queues;

    private volatile List<Source> sources = List.of();
    private @Nullable Supplier<Plan> review;
    private List<String> problems = List.of();
    private long reviewedChange;

    ServerFileService(
            AppliedFileService records, RollCallService rollCall, DefinitionLimit limit, QueueService queues) {
        this.records = records;
        this.rollCall = rollCall;
        this.limit = limit;
        this.queues = queues;
    }

    /**
     * @param applier prepares a run of the files
     * @throws dev.polyqueue.platform.settings.InvalidSettingException if they conflict with what exists
     */
    void start(GivenFiles given, Function<Occasion, FileApplier> applier) {
        Map<String, Set<String>> running = new HashMap<>();
        Occasion start = new Occasion(
                true,
                (record, version) -> running.computeIfAbsent(
                                record.id().toString(), id -> rollCall.call(id).files())
                        .contains(record.qualified(version)));
        List<Step> steps = records.exclusively(() -> {
            FileApplier run = applier.apply(start);
            List<Step> done = new ArrayList<>();
            limit.exempting(() -> run.apply(done::add));
            rollCall.join(run.versions()); // before the next server's turn, which may have an earlier version
            return done;
        });
        sources = given.sources();
        started(steps, () -> applier.apply(REVIEW).plan());
    }

    private synchronized void started(List<Step> steps, Supplier<Plan> again) {
        problems = undone(steps);
        review = again;
        reviewedChange = problems.isEmpty() ? 0 : queues.changeNumber();
    }

    List<Source> sources() {
        return sources;
    }

    /** What the start has left undone and nobody has resolved since, each with its cause and remedy. */
    public synchronized List<String> problems() {
        if (review != null && !problems.isEmpty()) {
            long change = queues.changeNumber();
            if (change != reviewedChange) {
                queues.refresh();
                Plan plan = review.get();
                if (plan.errors().isEmpty()) { // otherwise it has no steps
                    problems = undone(plan.steps());
                }
                reviewedChange = change;
            }
        }
        return problems;
    }

    private static List<String> undone(List<Step> steps) {
        return steps.stream()
                .filter(step -> !step.changesServer())
                .sorted(Comparator.comparing(Step::action).reversed()) // values that were set by hand come last
                .limit(MAX_PROBLEMS)
                .map(Step::sentence)
                .toList();
    }
}
