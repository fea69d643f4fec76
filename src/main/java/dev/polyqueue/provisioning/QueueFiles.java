package dev.polyqueue.provisioning;

import dev.polyqueue.platform.http.BeforeWebServer;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Value;
import dev.polyqueue.provisioning.DeclaredQueues.Contents;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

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

    /** @throws dev.polyqueue.platform.settings.InvalidSettingException with all mistakes, one per line */
    @Override
    public void initialize(GenericApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        Problems problems = new Problems();
        List<String> files = new ArrayList<>(converted.keySet());
        List<Value> contents = new ArrayList<>(converted.values());
        for (QueueFile file : QueueFile.allOf(environment)) {
            if (!file.isElasticMq()) {
                files.add(file.name());
                contents.addAll(file.read(problems));
            }
        }
        DeclaredQueues queues = new DeclaredQueues(apis, templates, contents, environment, context);
        context.registerBean(DeclaredQueues.class, () -> queues);
        context.registerBean(QueueFileWriter.class, () -> new QueueFileWriter(apis, queues::engine));
        if (!files.isEmpty()) {
            Contents declared = queues.read(contents, Map.of(), AccountMapping.AS_DECLARED, problems);
            problems.throwIfAny(SETTING, String.join(", ", files));
            context.registerBean(
                    BEAN,
                    BeforeWebServer.class,
                    () -> new BeforeWebServer(
                            () -> new FileApplier(apis, files, declared, queues.engine()).applyChanges()));
        }
    }
}
