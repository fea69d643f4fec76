package dev.polyqueue.provisioning;

import dev.polyqueue.platform.web.BeforeWebServer;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.DialectSection.Declarations;
import dev.polyqueue.provisioning.DialectSection.EngineServices;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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

    private final List<DialectSection> dialects;

    /** @param dialects the dialects that can have a section in the files */
    public QueueFiles(List<DialectSection> dialects) {
        this.dialects = List.copyOf(dialects);
    }

    /** @throws dev.polyqueue.platform.settings.BadSetting with all mistakes, one per line */
    @Override
    public void initialize(GenericApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        List<QueueFile> files = QueueFileSettings.of(environment).present();
        Problems problems = new Problems();
        List<String> notices = new ArrayList<>();
        Map<String, Object> settings = new HashMap<>(); // those that the files imply; all other sources override them
        List<Value> contents = files.stream()
                .map(file -> file.read(problems, notices::add, settings))
                .filter(Objects::nonNull)
                .toList();
        addSettings(settings, environment);
        DeclaredQueues queues = new DeclaredQueues(dialects, contents, environment, context);
        context.registerBean(DeclaredQueues.class, () -> queues);
        if (!files.isEmpty()) {
            String names = files.stream().map(QueueFile::name).collect(Collectors.joining(", "));
            List<Declarations> declared = queues.read(contents, AccountMapping.AS_DECLARED, problems);
            problems.throwIfAny(SETTING, names);
            notices.forEach(log::info);
            context.registerBean(
                    BEAN,
                    BeforeWebServer.class,
                    () -> new BeforeWebServer(() -> apply(declared, names, queues.engine())));
        }
    }

    private static void addSettings(Map<String, Object> settings, ConfigurableEnvironment environment) {
        if (!settings.isEmpty()) {
            environment.getPropertySources().addLast(new MapPropertySource("queue files", settings));
        }
    }

    /** @throws dev.polyqueue.platform.settings.BadSetting if the declarations conflict with what exists on the server */
    private static void apply(List<Declarations> declared, String files, EngineServices engine) {
        Problems problems = new Problems();
        declared.forEach(each -> each.check(engine, problems));
        problems.throwIfAny(SETTING, files);

        Report report = new Report(log::info, log::warn);
        declared.forEach(each -> each.apply(engine, report, problems));
        problems.throwIfAny(SETTING, files);
        log.info("{}", report.summary(files));
    }
}
