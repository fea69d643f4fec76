package dev.polyqueue.provisioning;

import dev.polyqueue.engine.applied.AppliedFileService;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.Queue.QueueDefinition;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.provisioning.ApiSection.Declarations;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import dev.polyqueue.provisioning.DeclaredQueues.Contents;
import dev.polyqueue.provisioning.RecordFinder.Match;
import dev.polyqueue.provisioning.Step.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Checks some files against the server, and then applies them or tells what that would do. It serves for one run. */
final class FileApplier {

    private static final Logger log = LoggerFactory.getLogger("polyqueue");

    private final List<ApiSection> apis;
    private final GivenFiles given;
    private final Contents contents;
    private final EngineServices engine;
    private final List<Function<DeclarationId, Optional<String>>> titleFinders;
    private final FileChanges changes;
    private final FileCheck check;
    private final Map<Long, Boolean> hasMessagesById = new HashMap<>();
    private final Map<Long, Boolean> losesArchivedById = new HashMap<>();
    private boolean isAtomic;

    /** @param occasion null to apply all of the files and record nothing */
    FileApplier(
            List<ApiSection> apis,
            GivenFiles given,
            Contents contents,
            EngineServices engine,
            @Nullable Occasion occasion) {
        this.apis = apis;
        this.given = given;
        this.contents = contents;
        this.engine = engine;
        this.titleFinders = apis.stream().map(api -> api.titleFinder(engine)).toList();
        List<Declared> declared =
                contents.declarations().stream().flatMap(Declarations::objects).toList();
        this.changes = occasion == null
                ? FileChanges.UNRECORDED
                : new FileChanges(
                        given,
                        declared,
                        records().all().stream().map(FileRecord::of).toList(),
                        occasion,
                        id -> titleOf(id).isPresent(),
                        this::hasMessages,
                        this::losesArchived);
        this.check = FileCheck.run(contents.declarations(), engine, changes);
        checkLeftoverTriggers();
    }

    private AppliedFileService records() {
        return engine.beans().getBean(AppliedFileService.class);
    }

    private Optional<String> titleOf(DeclarationId id) {
        return titleFinders.stream()
                .flatMap(finder -> finder.apply(id).stream())
                .findFirst();
    }

    /** A transaction cannot count, so it goes by the plan before it, and spares a queue that the plan has not seen. */
    private boolean hasMessages(Queue queue) {
        return hasMessagesById.computeIfAbsent(queue.id(), _ -> isAtomic || Losses.count(queue, engine) > 0);
    }

    /** Goes by the plan too. */
    private boolean losesArchived(Queue queue, QueueDefinition declared) {
        return losesArchivedById.computeIfAbsent(
                queue.id(), _ -> isAtomic || Losses.ofArchive(queue, declared, engine) != null);
    }

    /** A subscription that stays only gets copies, but a trigger that stays would compete with its successor. */
    private void checkLeftoverTriggers() {
        for (DeclarationId left : changes.doubtfulTriggers().toList()) {
            String text = "this trigger would compete with the " + titleOf(left).orElseThrow()
                    + ", which a file without a name declared. If that is another application's file, first start it"
                    + " with a name, such as \"name: shop\". Otherwise, "
                    + (changes.couldReplace(left)
                            ? "declare the function " + left.names().getLast() + " here without that trigger, or "
                            : "")
                    + "delete that trigger while the server runs without this one";
            changes.successorsOf(left).forEach(each -> check.problems().add(each.location(), text));
        }
    }

    /** @throws dev.polyqueue.platform.settings.InvalidSettingException if the files conflict with the server */
    void throwIfRefused() {
        check.problems().throwIfAny(QueueFiles.SETTING, given.describe());
    }

    /** The files' versions, as other servers ask for them. */
    List<String> versions() {
        return changes.matches().stream()
                .map(match -> match.previous().qualified(match.file().version()))
                .toList();
    }

    /** Changes nothing. */
    Plan plan() {
        return check.problems().count() > 0 ? Plan.refused(check.problems()) : reconcile(true, _ -> {});
    }

    /**
     * Applies what has changed in the files since they were last applied, logs that, and records them. The caller has
     * the lock of {@link AppliedFileService#exclusively} if there are records.
     *
     * @param listener gets each step as soon as it is done
     * @throws dev.polyqueue.platform.settings.InvalidSettingException if the files conflict with the server
     */
    Plan apply(Consumer<Step> listener) {
        Plan done = change(listener.andThen(FileApplier::logStep));
        logSummary(done);
        return done;
    }

    /**
     * Like {@link #apply}, but a failure changes nothing. It follows a {@link #plan}, and the listener gets the steps
     * once all are committed.
     */
    Plan applyAtomically(Consumer<Step> listener) {
        isAtomic = true;
        List<Plan> attempts = new ArrayList<>();
        engine.beans()
                .getBean(FunctionService.class)
                .asOneChange(() -> records().atomically(() -> attempts.add(change(_ -> {}))));
        Plan done = attempts.getLast();
        done.steps().forEach(listener.andThen(FileApplier::logStep));
        logSummary(done);
        return done;
    }

    private Plan change(Consumer<Step> listener) {
        throwIfRefused();
        save(changes.recordsBefore());
        Plan done = reconcile(false, listener);
        changes.overruled().forEach(record -> records().revise(record.toStored()));
        save(changes.recordsAfter());
        return done;
    }

    static void logStep(Step step) {
        log.atLevel(step.changesServer() ? Level.INFO : Level.WARN).log("{}", step.sentence());
    }

    private void logSummary(Plan done) {
        contents.templates().forEach(template -> log.info("{}", template.summary()));
        done.warnings().forEach(warning -> log.warn("{}", warning));
        if (done.unchanged() == 0 && done.steps().stream().noneMatch(Step::changesServer)) {
            return; // as for an outdated file, which must not look applied
        }
        long removed = done.count(Action.REMOVE);
        log.info(
                "Applied {}: {} created, {} changed, {} unchanged{}",
                given.describe(),
                done.count(Action.CREATE),
                done.count(Action.CHANGE),
                done.unchanged(),
                removed == 0 ? "" : ", " + removed + " removed");
    }

    private void save(List<FileRecord> records) {
        if (!records.isEmpty()) {
            records().save(records.stream().map(FileRecord::toStored).toList());
        }
    }

    private Plan reconcile(boolean isPlan, Consumer<Step> listener) {
        List<Step> steps = new ArrayList<>();
        Consumer<Step> report = listener.andThen(steps::add);
        Problems problems = new Problems(changes::isOutdated);
        Reconciler reconciler = new Reconciler(changes, isPlan, report);
        // One change, because each one makes every server visit all functions
        engine.beans().getBean(FunctionService.class).asOneChange(() -> {
            contents.declarations().forEach(each -> each.apply(engine, reconciler, problems));
            if (!isPlan) {
                problems.throwIfAny(QueueFiles.SETTING, given.describe());
            }
            // Last, so that a topic whose subscription has moved is never without one
            apis.forEach(api -> api.removeDropped(engine, reconciler));
        });
        if (problems.count() > 0) {
            return Plan.refused(problems);
        }
        reconciler.abandoned().forEach(id -> titleOf(id).ifPresent(title -> reconciler.reportAbandoned(title, "")));
        leftUndone().forEach(report);
        List<String> warnings = Stream.concat(
                        contents.templates().stream().flatMap(template -> template.warnings().stream()),
                        check.warnings().stream())
                .toList();
        return new Plan(id(steps), files(), steps, reconciler.unchanged(), List.of(), warnings);
    }

    private List<Step> leftUndone() {
        List<Step> steps = new ArrayList<>();
        for (Match match : changes.matches()) {
            String file = match.file().origin().file();
            if (match.outdated() != null) {
                steps.add(Step.leave(
                        file,
                        file + " is outdated, because " + match.outdated()
                                + ". This server has changed nothing for"
                                + " it. Give the server the current file, or return to this one with the apply"
                                + " command"
                                + (match.isNamed() ? "" : ". If it is another application's file, add a name")));
            }
        }
        changes.waitingFiles()
                .forEach(source -> steps.add(Step.leave(
                        source.file(),
                        source.file() + " declares other things while " + String.join(", ", given.missing())
                                + " is missing. Nothing that it declared before is removed")));
        changes.leftovers()
                .forEach((id, file) -> steps.add(Step.leftByUnnamed(
                        titleOf(id).orElseThrow(), file.origin().file(), "delete it", file.isNamed())));
        return steps;
    }

    private List<Plan.PlannedFile> files() {
        return changes.matches().stream()
                .map(match -> new Plan.PlannedFile(
                        match.file().origin().file(),
                        match.file().origin().name(),
                        !match.previous().version().isEmpty()))
                .toList();
    }

    /** Leaves out the numbers of messages, which change all the time. */
    private String id(List<Step> steps) {
        List<String> files = changes.matches().stream()
                .map(match -> match.file().origin().name() + " " + match.file().version())
                .toList();
        List<String> planned =
                steps.stream().filter(Step::changesServer).map(Step::sentence).toList();
        return DeclaredValues.digest(List.of(files, planned));
    }
}
