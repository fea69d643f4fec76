package dev.polyqueue.provisioning;

import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.engine.time.Clocks;
import dev.polyqueue.engine.topic.TopicService;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.DialectSection.Declarations;
import dev.polyqueue.provisioning.DialectSection.EngineServices;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Reads and checks the queue files before the database starts, so that mistakes are reported at once, and applies them before
 * the first request.
 */
public final class QueueFiles implements ApplicationContextInitializer<GenericApplicationContext> {

    /** The bean that applies the files. Exists only if there are any. */
    static final String BEAN = "queueFiles";

    private static final Logger log = LoggerFactory.getLogger("polyqueue");
    private static final String SETTING = "polyqueue.queues";

    /**
     * The content of all queue files.
     *
     * @param notices lines for the log
     * @param settings the server settings that the files imply; settings from other sources override them
     */
    private record Content(
            String files, List<Declarations> declared, List<String> notices, Map<String, Object> settings) {}

    private final List<DialectSection> dialects;

    /** @param dialects the dialects that can have a section in the files */
    public QueueFiles(List<DialectSection> dialects) {
        this.dialects = List.copyOf(dialects);
    }

    /** @throws dev.polyqueue.platform.settings.BadSetting with all mistakes, one per line */
    @Override
    public void initialize(GenericApplicationContext context) {
        Content found = read(context.getEnvironment());
        if (found != null) {
            found.notices().forEach(log::info);
            addSettings(found.settings(), context.getEnvironment());
            context.registerBean(BEAN, BeforeWebServer.class, () -> new BeforeWebServer(() -> apply(found, context)));
        }
    }

    /** Returns null if there are no queue files. */
    private @Nullable Content read(ConfigurableEnvironment environment) {
        List<QueueFile> files = QueueFileSettings.of(environment).present();
        if (files.isEmpty()) {
            return null;
        }
        String names = files.stream().map(QueueFile::name).collect(Collectors.joining(", "));
        Problems problems = new Problems();
        List<String> notices = new ArrayList<>();
        Map<String, Object> settings = new HashMap<>();
        List<String> keys = dialects.stream().map(DialectSection::key).toList();
        List<Section> sections = files.stream()
                .map(file -> file.read(problems, notices::add, settings))
                .filter(Objects::nonNull)
                .map(content -> new Section(content, "the file", keys, problems))
                .toList();
        addSettings(settings, environment);
        List<Declarations> declared = new ArrayList<>();
        for (DialectSection dialect : dialects) {
            List<Value> parts = sections.stream()
                    .map(section -> section.value(dialect.key()))
                    .filter(Objects::nonNull)
                    .toList();
            declared.add(dialect.read(parts, environment, problems));
        }
        problems.throwIfAny(SETTING, names);
        return new Content(names, declared, notices, settings);
    }

    private static void addSettings(Map<String, Object> settings, ConfigurableEnvironment environment) {
        if (!settings.isEmpty()) {
            environment.getPropertySources().addLast(new MapPropertySource("queue files", settings));
        }
    }

    /** @throws dev.polyqueue.platform.settings.BadSetting if the declarations conflict with what exists on the server */
    private static void apply(Content content, BeanFactory beans) {
        EngineServices engine = new EngineServices(
                beans.getBean(QueueService.class),
                beans.getBean(TopicService.class),
                beans.getBean(Clocks.class),
                beans);
        Problems problems = new Problems();
        content.declared().forEach(each -> each.check(engine, problems));
        problems.throwIfAny(SETTING, content.files());
        Report report = new Report(log::info, log::warn);
        content.declared().forEach(each -> each.apply(engine, report, problems));
        problems.throwIfAny(SETTING, content.files());
        log.info("{}", report.summary(content.files()));
    }
}
