package dev.polyqueue.provisioning;

import dev.polyqueue.engine.applied.AppliedFileService;
import dev.polyqueue.engine.function.FunctionService;
import dev.polyqueue.engine.transaction.DefinitionLimit;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.provisioning.ApiSection.Declarations;
import dev.polyqueue.provisioning.ApiSection.Declared;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import dev.polyqueue.provisioning.DeclaredQueues.Contents;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a server's queue files. If they conflict with what exists on the server, its methods throw an
 * {@link dev.polyqueue.platform.settings.InvalidSettingException}.
 */
record FileApplier(List<ApiSection> apis, GivenFiles given, Contents contents, EngineServices engine) {

    private static final Logger log = LoggerFactory.getLogger("polyqueue");

    /** Applies what has changed in the files since they were last applied, and records them. */
    void applyChanges() {
        AppliedFileService records = engine.beans().getBean(AppliedFileService.class);
        List<Declared> declared =
                contents.declarations().stream().flatMap(Declarations::objects).toList();
        records.exclusively(() -> {
            FileChanges changes = new FileChanges(
                    given, declared, records.all().stream().map(FileRecord::of).toList());
            check(changes);
            save(records, changes.recordsBefore());
            apply(changes);
            save(records, changes.recordsAfter());
            changes.waitingFiles()
                    .forEach(file -> log.warn(
                            "{} declares other things while {} is missing. Nothing that it declared before is removed",
                            file,
                            String.join(", ", given.missing())));
        });
    }

    /** Applies all of the files and records nothing, for a server that a test run has just emptied. */
    void applyAll() {
        check(FileChanges.UNRECORDED);
        apply(FileChanges.UNRECORDED);
    }

    private static void save(AppliedFileService store, List<FileRecord> records) {
        if (!records.isEmpty()) {
            store.save(records.stream().map(FileRecord::toStored).toList());
        }
    }

    private void check(FileChanges changes) {
        Problems problems = new Problems();
        Declarations.checkAll(contents.declarations(), engine, changes, problems);
        problems.throwIfAny(QueueFiles.SETTING, given.describe());
    }

    private void apply(FileChanges changes) {
        Problems problems = new Problems();
        Reconciler reconciler = new Reconciler(changes, log::info, log::warn);
        DefinitionLimit limit = engine.beans().getBean(DefinitionLimit.class);
        // One change, because each one makes every server visit all functions
        engine.beans().getBean(FunctionService.class).asOneChange(() -> {
            limit.exempting(() -> contents.declarations().forEach(each -> each.apply(engine, reconciler, problems)));
            problems.throwIfAny(QueueFiles.SETTING, given.describe());
            // Last, so that a topic whose subscription has moved is never without one
            apis.forEach(api -> api.removeDropped(engine, reconciler));
        });
        contents.reportTemplates(log::info, log::warn);
        new UndeclaredQueues(contents.declarations())
                .missing(queue -> engine.queues().find(queue).isPresent())
                .forEach(log::warn);
        log.info("{}", reconciler.summary(given.describe()));
    }
}
