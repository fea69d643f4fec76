package dev.polyqueue.provisioning;

import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.ClockRegistry;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.http.InvalidRequestException;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.platform.yaml.YamlFile;
import dev.polyqueue.provisioning.ApiSection.Declarations;
import dev.polyqueue.provisioning.ApiSection.EngineServices;
import dev.polyqueue.provisioning.TemplateConverter.Converted;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.env.Environment;

/**
 * Reads and applies queue files while the server runs: its own files, and those that tests send. All mistakes are
 * reported in one {@link InvalidRequestException}, one per line.
 */
public final class DeclaredQueues {

    private static final Logger log = LoggerFactory.getLogger(DeclaredQueues.class);

    private final List<ApiSection> apis;
    private final TemplateConverter templates;
    private final List<Value> files;
    private final Environment environment;
    private final BeanFactory beans;

    /** The queue files of the test run that currently leases this server, if it is kept between runs. */
    private volatile List<Value> leaseFiles = List.of();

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
        this.beans = beans;
    }

    /**
     * What some files declare.
     *
     * @param templates those of the files that are templates
     */
    public record Contents(List<Declarations> declarations, List<Converted> templates) {

        /** The queues, topics and functions of all templates. */
        public List<TemplateResource> resources() {
            return templates.stream()
                    .flatMap(template -> template.resources().stream())
                    .toList();
        }
    }

    /** Reads the server's queue files. */
    public Contents ofServer(AccountMapping accounts) {
        Problems problems = new Problems();
        Contents contents = read(serverFiles(), Map.of(), accounts, problems);
        throwIfAny(problems);
        return contents;
    }

    /** Like {@link #ofServer}, but finds only the templates' resources, which is faster. */
    public List<TemplateResource> resourcesOfServer(AccountMapping accounts) {
        return convert(serverFiles(), Map.of(), accounts, new Problems()).stream()
                .flatMap(file -> file.resources().stream())
                .toList();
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
        List<QueueFile> given = QueueFile.allIn(directory, setting);
        if (given.isEmpty()) {
            return;
        }
        Problems problems = new Problems();
        List<Value> contents = given.stream()
                .flatMap(file -> Stream.ofNullable(file.read(problems)))
                .toList();
        Contents declared = read(contents, Map.of(), AccountMapping.AS_DECLARED, problems);
        String names = given.stream().map(QueueFile::name).collect(Collectors.joining(", "));
        problems.throwIfAny(QueueFiles.SETTING, names);
        QueueFiles.apply(apis, declared, names, engine());
        leaseFiles = contents;
    }

    /** Forgets the files of {@link #applyLeaseFiles}, so that their queues are not created again. */
    public void forgetLeaseFiles() {
        leaseFiles = List.of();
    }

    /** Reads a queue file or template from a request. */
    public Contents of(UploadedFile file, AccountMapping accounts) {
        Problems problems = new Problems();
        Contents contents = new Contents(List.of(), List.of());
        try {
            Value content = new YamlFile(file.name(), problems).readFromRequest(file.text());
            contents = read(Stream.ofNullable(content).toList(), file.parameters(), accounts, problems);
        } catch (StackOverflowError deep) {
            problems.add(Location.of(file.name()), "the file is nested too deeply to be read");
        }
        throwIfAny(problems);
        return contents;
    }

    private List<Converted> convert(
            List<Value> files, Map<String, String> parameters, AccountMapping accounts, Problems problems) {
        return files.stream()
                .map(file -> templates.convert(file, parameters, environment, accounts, problems))
                .toList();
    }

    /** Reads queue files and runs the checks that need no database. Mistakes are added to the problems. */
    Contents read(List<Value> files, Map<String, String> parameters, AccountMapping accounts, Problems problems) {
        List<Converted> converted = convert(files, parameters, accounts, problems);
        List<String> keys = apis.stream().map(ApiSection::key).toList();
        List<Section> sections = converted.stream()
                .map(file -> new Section(file.queueFile(), "the file", keys, problems))
                .toList();
        List<Declarations> declared = new ArrayList<>();
        for (ApiSection api : apis) {
            List<Value> parts = sections.stream()
                    .map(section -> section.value(api.key()))
                    .filter(Objects::nonNull)
                    .toList();
            if (!parts.isEmpty()) {
                declared.add(api.read(parts, environment, accounts, problems));
            }
        }
        return new Contents(
                declared, converted.stream().filter(Converted::isTemplate).toList());
    }

    /**
     * Checks declarations against the existing objects, then creates the missing ones and changes those that differ.
     */
    public void apply(List<Declarations> declared) {
        EngineServices engine = engine();
        Problems problems = new Problems();
        Declarations.checkAll(declared, engine, problems);
        throwIfAny(problems);
        apply(declared, new Reconciler(log::debug, log::warn));
    }

    /**
     * Creates the missing objects without changing existing ones. If an object is declared twice, the later values win.
     */
    public void createMissing(List<Declarations> declared) {
        apply(declared, Reconciler.creatingOnly(log::debug));
    }

    private void apply(List<Declarations> declared, Reconciler reconciler) {
        EngineServices engine = engine();
        Problems problems = new Problems();
        declared.forEach(each -> each.apply(engine, reconciler, problems));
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
