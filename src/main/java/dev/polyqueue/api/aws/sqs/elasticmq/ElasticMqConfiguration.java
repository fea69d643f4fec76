package dev.polyqueue.api.aws.sqs.elasticmq;

import com.typesafe.config.Config;
import dev.polyqueue.api.aws.sqs.queue.QueueTemplate;
import dev.polyqueue.platform.yaml.Value;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Applies ElasticMQ's configuration, if there is one. All other sources of settings override it. */
public final class ElasticMqConfiguration {

    private static final Logger log = LoggerFactory.getLogger("polyqueue");

    private ElasticMqConfiguration() {}

    /**
     * Adds the settings and the {@link QueueTemplate} to a context, and logs the warnings.
     *
     * @return the queues in the format of a queue file, by the name of their source; empty without a configuration
     * @throws dev.polyqueue.platform.settings.InvalidSettingException with all mistakes, one per line
     */
    public static Map<String, Value> apply(GenericApplicationContext context) {
        return apply(context, log::warn);
    }

    /** Like {@link #apply(GenericApplicationContext)}, but passes the warnings on. */
    public static Map<String, Value> apply(GenericApplicationContext context, Consumer<String> warn) {
        ConfigSources sources = new ConfigSources(context.getEnvironment());
        if (sources.isEmpty()) {
            return Map.of();
        }
        Findings findings = new Findings(sources.name());
        Config config = findings.check(sources::load);
        Value queues = config == null ? null : findings.check(() -> read(config, context, findings));
        findings.throwIfInvalid();
        findings.warnings().forEach(warn);
        return queues == null ? Map.of() : Map.of(sources.name(), queues);
    }

    private static Value read(Config config, GenericApplicationContext context, Findings findings) {
        ConfigurableEnvironment environment = context.getEnvironment();
        Map<String, Object> settings = new ServerSections(config, findings).settings(environment);
        environment.getPropertySources().addLast(new MapPropertySource("ElasticMQ's configuration", settings));
        if (config.getBoolean("auto-create-queues.enabled")) {
            QueueTemplate template =
                    new QueueSection(config.getConfig("auto-create-queues.template"), findings).template();
            context.registerBean(QueueTemplate.class, () -> template);
        }
        return new QueuesSection(config.getConfig("queues"), findings).toQueueFile();
    }
}
