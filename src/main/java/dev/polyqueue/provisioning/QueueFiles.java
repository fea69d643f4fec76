package dev.polyqueue.provisioning;

import dev.polyqueue.platform.http.BeforeWebServer;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.DeclaredQueues.Contents;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.commons.lang3.Strings;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Reads and checks the queue files before the database starts, so that mistakes are reported at once, and applies them
 * before the first request.
 */
public final class QueueFiles implements ApplicationContextInitializer<GenericApplicationContext> {

    /** The bean that applies the files. Exists only if there are any. */
    static final String BEAN = "queueFiles";

    static final String SETTING = "polyqueue.queues";

    private final List<ApiSection> apis;
    private final TemplateConverter templates;
    private final Map<String, Value> converted;

    /**
     * @param apis the APIs that can have a section in the files
     * @param converted the queues converted from ElasticMQ's configuration, by the name of their source
     */
    public QueueFiles(List<ApiSection> apis, TemplateConverter templates, Map<String, Value> converted) {
        this.apis = List.copyOf(apis);
        this.templates = templates;
        this.converted = converted;
    }

    /** @throws InvalidSettingException with all mistakes, one per line */
    @Override
    public void initialize(GenericApplicationContext context) {
        Problems problems = new Problems();
        GivenFiles given = read(context.getEnvironment(), problems);
        DeclaredQueues queues = new DeclaredQueues(
                apis, templates, given.contents(), context.getEnvironment(), context.getBeanFactory());
        context.registerBean(DeclaredQueues.class, () -> queues);
        context.registerBean(QueueFileWriter.class, () -> new QueueFileWriter(apis, queues::engine));
        context.registerBean(FilePlanner.class, () -> new FilePlanner(apis, queues, context));
        if (!given.sources().isEmpty()) {
            Contents declared = queues.read(given.contents(), Map.of(), AccountMapping.AS_DECLARED, problems);
            problems.throwIfAny(SETTING, given.describe());
            context.registerBean(
                    BEAN,
                    BeforeWebServer.class,
                    () -> new BeforeWebServer(() -> context.getBean(ServerFileService.class)
                            .start(
                                    given,
                                    occasion -> new FileApplier(apis, given, declared, queues.engine(), occasion))));
        }
    }

    /** Replaces the files that the settings name. */
    public static void select(List<String> files, ConfigurableEnvironment environment) {
        Map<String, Object> list = new HashMap<>(files.isEmpty() ? Map.of(SETTING, "") : Map.of());
        for (int index = 0; index < files.size(); index++) {
            list.put(SETTING + "[" + index + "]", files.get(index));
        }
        environment.getPropertySources().addFirst(new MapPropertySource("queue files", list));
    }

    /**
     * Runs a start's checks without a server. Reports on the templates, and warns of names that no file declares.
     *
     * @throws InvalidSettingException with all mistakes, one per line
     */
    public void check(GenericApplicationContext context, Consumer<String> info, Consumer<String> warning) {
        Problems problems = new Problems();
        GivenFiles given = read(context.getEnvironment(), problems);
        Contents declared = new DeclaredQueues(apis, templates, given.contents(), context.getEnvironment(), context)
                .read(given.contents(), Map.of(), AccountMapping.AS_DECLARED, problems);
        declared.reportTemplates(info, warning);
        problems.throwIfAny(SETTING, given.describe());
        FileCheck check = FileCheck.run(declared.declarations(), null, FileChanges.UNRECORDED);
        check.warnings().forEach(warning);
        check.problems().throwIfAny(SETTING, given.describe());
    }

    /** The mistakes, for a user who has named the files on the command line and not in the setting. */
    public static String withoutSetting(InvalidSettingException mistakes) {
        return Strings.CS.removeStart(mistakes.sentence(), SETTING + ": ");
    }

    private GivenFiles read(ConfigurableEnvironment environment, Problems problems) {
        return GivenFiles.read(QueueFile.allOf(environment), converted, problems);
    }
}
