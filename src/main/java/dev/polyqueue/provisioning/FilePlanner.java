package dev.polyqueue.provisioning;

import dev.polyqueue.engine.DefinitionLimitException;
import dev.polyqueue.engine.applied.AppliedFile;
import dev.polyqueue.engine.applied.AppliedFileService;
import dev.polyqueue.engine.rollcall.RollCallService;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import dev.polyqueue.provisioning.DeclaredQueues.Contents;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** Plans and applies the files that the commands {@code plan} and {@code apply} send. */
public final class FilePlanner {

    /** Every run reads all records, and those with a name are never forgotten. */
    private static final int MAX_NAMES = 1_000;

    private final List<ApiSection> apis;
    private final DeclaredQueues reader;
    private final BeanFactory beans;

    FilePlanner(List<ApiSection> apis, DeclaredQueues reader, BeanFactory beans) {
        this.apis = apis;
        this.reader = reader.withoutServerValues();
        this.beans = beans;
    }

    /**
     * Changes nothing.
     *
     * @param names the names that some of the files were given, by their paths
     */
    public Plan plan(Upload upload, Map<String, String> names) {
        Problems problems = new Problems();
        Supplier<FileApplier> run = read(upload, names, problems);
        return problems.count() > 0
                ? Plan.refused(problems)
                : betweenApplies(() -> run.get().plan());
    }

    /**
     * Repeats a reading during which files were applied, because it may mix both states. Only then does it take a turn,
     * so that viewers' plans do not hold up an apply.
     */
    <T> T betweenApplies(Supplier<T> reading) {
        AppliedFileService records = beans.getBean(AppliedFileService.class);
        List<AppliedFile> before = records.all();
        T result = reading.get();
        return records.all().equals(before) ? result : records.exclusively(reading);
    }

    /**
     * Applies the files, and waits until all servers obey.
     *
     * @param planId the plan that the user has seen
     * @param listener gets each step, once all are done
     * @throws InvalidRequestException if the plan is impossible, or is no longer that one
     */
    public Plan apply(Upload upload, Map<String, String> names, String planId, Consumer<Step> listener) {
        Problems problems = new Problems();
        Supplier<FileApplier> prepared = read(upload, names, problems);
        if (problems.count() > 0) {
            throw impossible(Plan.refused(problems));
        }
        Plan done = beans.getBean(AppliedFileService.class).exclusively(() -> {
            FileApplier run = prepared.get();
            Plan plan = run.plan();
            if (!plan.possible()) {
                throw impossible(plan);
            }
            // A plan that somebody else has just applied leaves nothing to disagree about
            if (!plan.id().equals(planId) && plan.changesServer()) {
                throw InvalidRequestException.conflict(
                        "The files or the server have changed since the plan was made, so nothing was applied");
            }
            try {
                return run.applyAtomically(listener);
            } catch (InvalidSettingException concurrent) {
                throw notApplied(QueueFiles.withoutSetting(concurrent));
            } catch (DefinitionLimitException full) {
                throw notApplied(String.valueOf(full.getMessage()));
            }
        });
        int silent = beans.getBean(RollCallService.class).call().silent();
        return silent == 0
                ? done
                : done.withWarning(silent + " of the other servers did not answer. A server that has crashed or is"
                        + " stalled obeys as soon as it runs again");
    }

    private static InvalidRequestException notApplied(String reason) {
        return new InvalidRequestException("Nothing was applied:\n" + reason);
    }

    private static InvalidRequestException impossible(Plan plan) {
        Stream<String> steps = plan.steps().stream()
                .filter(step -> step.action() == Step.Action.IMPOSSIBLE)
                .map(Step::sentence);
        return notApplied(Stream.concat(plan.errors().stream(), steps).collect(Collectors.joining("\n")));
    }

    /** Reads the files. The result compares them with the server as it is then. */
    private Supplier<FileApplier> read(Upload upload, Map<String, String> names, Problems problems) {
        List<Value> values = DeclaredQueues.parse(upload, problems);
        GivenFiles given = GivenFiles.of(sources(values, names, problems), List.of(), values, problems);
        Contents contents = reader.readSent(upload, values, AccountMapping.AS_DECLARED, problems);
        checkRoomForNames(given, problems);
        return () -> {
            EngineServices engine = reader.engine();
            engine.queues().refresh(); // another server may have just changed a cached queue
            engine.queues().outlines(null); // fills the cache in bulk, which spares a query for each queue
            return new FileApplier(apis, given, contents, engine, Occasion.COMMAND);
        };
    }

    private void checkRoomForNames(GivenFiles given, Problems problems) {
        Set<String> taken = beans.getBean(AppliedFileService.class).names();
        given.sources().stream()
                .filter(source -> source.name() != null && !taken.contains(source.name()) && taken.size() >= MAX_NAMES)
                .forEach(source -> problems.add(
                        Location.of(source.file()),
                        "the server already has " + MAX_NAMES + " names; use one of them for this file"));
    }

    /** The files beside a CDK manifest have one source, which is their directory. */
    private List<Source> sources(List<Value> values, Map<String, String> names, Problems problems) {
        Set<String> directories = values.stream()
                .filter(CdkManifest::isOne)
                .map(manifest -> directoryOf(manifest.location().file()))
                .collect(Collectors.toSet());
        Map<String, @Nullable String> files = new LinkedHashMap<>();
        for (Value value : values) {
            String file = value.location().file();
            String name = names.get(file);
            if (name != null && !name.matches(Source.NAME_PATTERN)) {
                problems.add(Location.of(file), "the name must " + Source.NAME_RULE);
            }
            files.putIfAbsent(directories.contains(directoryOf(file)) ? directoryOf(file) : file, name);
        }
        List<Source> own = beans.getBean(ServerFileService.class).sources();
        List<Source> sources = new ArrayList<>();
        files.forEach((file, name) -> sources.add(counterpart(file, files.keySet(), own)
                .map(server -> new Source(file, name, server.path(), server.relativePath()))
                .orElseGet(() -> new Source(file, name, Source.clean(file), null))));
        return sources;
    }

    private static String directoryOf(String file) {
        return file.contains("/") ? file.substring(0, file.lastIndexOf('/')) : ".";
    }

    /**
     * The server's own file that a sent one stands for. The client's directories mean nothing here, so it is the only
     * one whose path ends in the same way.
     */
    private static Optional<Source> counterpart(String file, Set<String> sent, List<Source> own) {
        List<String> parts = List.of(Source.clean(file).split("/", -1));
        for (int from = parts.size() - 1; from >= 0; from--) {
            String end = String.join("/", parts.subList(from, parts.size()));
            List<Source> alike = own.stream()
                    .filter(source -> Source.endsWith(source.path(), end))
                    .toList();
            if (alike.size() == 1
                    && sent.stream()
                                    .filter(other -> Source.endsWith(other, end))
                                    .count()
                            == 1) {
                return Optional.of(alike.getFirst());
            }
        }
        return Optional.empty();
    }
}
