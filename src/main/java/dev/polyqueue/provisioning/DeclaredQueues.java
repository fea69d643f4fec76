package dev.polyqueue.provisioning;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.engine.transaction.DefinitionLimit;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.YamlFile;
import dev.polyqueue.provisioning.ApiSection.Declarations;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import dev.polyqueue.provisioning.ApiSection.OwnQueues;
import dev.polyqueue.provisioning.TemplateConverter.Converted;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.env.Environment;

/**
 * Reads and applies queue files while the server runs: its own files, and those that tests send. All mistakes are
 * reported in one {@link InvalidRequestException}, one per line.
 */
public final class DeclaredQueues {

    private static final Logger log = LoggerFactory.getLogger(DeclaredQueues.class);

    private static final int MAX_CACHED_ACCOUNTS = 200;
    private static final String TOO_DEEP = "the file is nested too deeply to be read";

    private final List<ApiSection> apis;
    private final TemplateConverter templates;
    private final List<Value> files;
    private final Environment environment;
    private final ApiSettings settings;
    private final BeanFactory beans;

    /** The queue files of the test run that currently leases this server, if it is kept between runs. */
    private volatile List<Value> leaseFiles = List.of();

    /** What {@link #resourcesOfServer} has found. Replaced whenever the files change. */
    private volatile Cache<Set<String>, List<TemplateResource>> serverResources = newCache();

    /** @param files the content of the server's queue files */
    DeclaredQueues(
            List<ApiSection> apis,
            TemplateConverter templates,
            List<Value> files,
            Environment environment,
            BeanFactory beans) {
        this.apis = apis;
        this.templates = templates;
        this.files = files;
        this.environment = environment;
        this.settings = new ApiSettings(environment);
        this.beans = beans;
    }

    /**
     * What some files declare.
     *
     * @param files the queue files, one of which stands for all the templates
     */
    public record Contents(List<Declarations> declarations, List<Converted> files) {

        /** The file that the templates have become, if there are any. */
        public List<Converted> templates() {
            return files.stream().filter(Converted::isTemplate).toList();
        }

        /** Says what was loaded from the templates, and what was skipped. */
        void reportTemplates(Consumer<String> info, Consumer<String> warning) {
            for (Converted template : templates()) {
                info.accept(template.summary());
                template.warnings().forEach(warning);
            }
        }

        /** The queues, topics and functions of all templates. */
        public List<TemplateResource> resources() {
            return files.stream()
                    .flatMap(template -> template.resources().stream())
                    .toList();
        }
    }

    /** A reader for files whose sender must not learn the server's template parameters, which may be secrets. */
    DeclaredQueues withoutServerValues() {
        return new DeclaredQueues(apis, templates.withoutServerValues(), List.of(), environment, beans);
    }

    /** Reads the server's queue files. */
    public Contents ofServer(AccountMapping accounts) {
        Problems problems = new Problems();
        Contents contents = read(serverFiles(), Map.of(), accounts, problems);
        throwIfAny(problems);
        return contents;
    }

    /**
     * Like {@link #ofServer}, but finds only the templates' resources, and remembers them because checks need them.
     *
     * @param names the accounts that the mapping is for
     */
    public List<TemplateResource> resourcesOfServer(Set<String> names, AccountMapping accounts) {
        return serverResources.get(
                Set.copyOf(names),
                _ -> templates.convert(serverFiles(), Map.of(), environment, accounts, new Problems()).stream()
                        .flatMap(file -> file.resources().stream())
                        .toList());
    }

    private static Cache<Set<String>, List<TemplateResource>> newCache() {
        return Caffeine.newBuilder()
                .maximumSize(MAX_CACHED_ACCOUNTS)
                .softValues()
                .executor(Runnable::run)
                .build();
    }

    private List<Value> serverFiles() {
        return Stream.concat(files.stream(), leaseFiles.stream()).toList();
    }

    /**
     * Applies the queue files of a run that leases this server, as if the server had been started with them.
     *
     * @param directory the run's working directory
     * @param setting the run's value of {@code polyqueue.queues}
     * @throws dev.polyqueue.platform.settings.InvalidSettingException with all mistakes, one per line
     */
    public void applyLeaseFiles(Path directory, String setting) {
        Problems problems = new Problems();
        GivenFiles given = GivenFiles.read(QueueFile.allIn(directory, setting), Map.of(), problems);
        if (given.sources().isEmpty()) {
            return;
        }
        Contents declared = read(given.contents(), Map.of(), AccountMapping.AS_DECLARED, problems);
        problems.throwIfAny(QueueFiles.SETTING, given.describe());
        FileApplier applier =
                new FileApplier(apis, given, declared, engine(), null); // the server has just been emptied
        beans.getBean(DefinitionLimit.class).exempting(() -> applier.apply(_ -> {}));
        leaseFiles = given.contents();
        serverResources = newCache();
    }

    /** Forgets the files of {@link #applyLeaseFiles}, so that their queues are not created again. */
    public void forgetLeaseFiles() {
        leaseFiles = List.of();
        serverResources = newCache();
    }

    /** Reads the queue files and templates of a request. The limits on their size apply to all of them together. */
    public Contents of(Upload upload, AccountMapping accounts) {
        Problems problems = new Problems();
        Contents contents = readSent(upload, parse(upload, problems), accounts, problems);
        throwIfAny(problems);
        return contents;
    }

    static List<Value> parse(Upload upload, Problems problems) {
        List<Value> values = new ArrayList<>();
        try {
            YamlFile reader = new YamlFile(Upload.UNNAMED, problems);
            for (Upload.File file : upload.files()) {
                reader = reader.next(file.name());
                Stream.ofNullable(reader.readFromRequest(file.text())).forEach(values::add);
            }
            return values;
        } catch (StackOverflowError _) {
            problems.add(Location.of(upload.names()), TOO_DEEP);
            return List.of();
        }
    }

    /** Like {@link #read}, for the {@linkplain #parse parsed} files of a request. */
    Contents readSent(Upload upload, List<Value> values, AccountMapping accounts, Problems problems) {
        try {
            return read(values, upload.parameters(), accounts, problems);
        } catch (StackOverflowError _) {
            problems.add(Location.of(upload.names()), TOO_DEEP);
            return new Contents(List.of(), List.of());
        }
    }

    /** Reads queue files and runs the checks that need no database. Mistakes are added to the problems. */
    Contents read(List<Value> files, Map<String, String> parameters, AccountMapping accounts, Problems problems) {
        List<Converted> converted = templates.convert(files, parameters, environment, accounts, problems);
        List<String> keys = Stream.concat(
                        Stream.of(Source.NAME_KEY), apis.stream().map(ApiSection::key))
                .toList();
        List<Section> sections = converted.stream()
                .map(file -> new Section(file.queueFile(), "the file", keys, problems))
                .toList();
        sections.forEach(
                file -> file.text(Source.NAME_KEY, "", name -> name.matches(Source.NAME_PATTERN), Source.NAME_RULE));
        List<Declarations> declared = new ArrayList<>();
        for (ApiSection api : apis) {
            List<Value> parts = sections.stream()
                    .map(section -> section.value(api.key()))
                    .filter(Objects::nonNull)
                    .toList();
            if (!parts.isEmpty()) {
                declared.add(api.read(parts, settings, accounts, problems));
            }
        }
        OwnQueues own = new OwnQueues(
                queue -> declared.stream().anyMatch(each -> each.owns(queue)),
                converted.stream()
                        .flatMap(file -> file.checkedRoutes().stream())
                        .collect(Collectors.toSet()),
                converted.stream()
                        .flatMap(file -> file.blockedRoutes().stream())
                        .collect(Collectors.toSet()));
        return new Contents(
                declared.stream().map(each -> each.withOwnQueues(own)).toList(), converted);
    }

    /**
     * Checks declarations against the existing objects, then creates the missing ones and changes those that differ.
     */
    public void apply(List<Declarations> declared) {
        throwIfAny(FileCheck.run(declared, engine(), FileChanges.UNRECORDED).problems());
        apply(
                declared,
                List.of(),
                new Reconciler(
                        FileChanges.UNRECORDED,
                        false,
                        step -> log.atLevel(step.changesServer() ? Level.DEBUG : Level.WARN)
                                .log(step::sentence)));
    }

    /**
     * Creates the missing objects without changing existing ones. If an object is declared twice, the later values win.
     *
     * @param exempt those of the declarations that may exceed the {@link DefinitionLimit}
     */
    public void createMissing(List<Declarations> declared, List<Declarations> exempt) {
        apply(declared, exempt, Reconciler.creatingOnly(step -> log.atDebug().log(step::sentence)));
    }

    private void apply(List<Declarations> declared, List<Declarations> exempt, Reconciler reconciler) {
        EngineServices engine = engine();
        Problems problems = new Problems();
        for (Declarations each : declared) {
            if (exempt.contains(each)) {
                beans.getBean(DefinitionLimit.class).exempting(() -> each.apply(engine, reconciler, problems));
            } else {
                each.apply(engine, reconciler, problems);
            }
        }
        throwIfAny(problems);
    }

    EngineServices engine() {
        return new EngineServices(
                beans.getBean(QueueService.class),
                beans.getBean(TopicService.class),
                beans.getBean(ClockRegistry.class),
                beans);
    }

    private static void throwIfAny(Problems problems) {
        if (problems.count() > 0) {
            throw new InvalidRequestException(
                    "The declared queues cannot be created:\n" + String.join("\n", problems.lines()));
        }
    }
}
