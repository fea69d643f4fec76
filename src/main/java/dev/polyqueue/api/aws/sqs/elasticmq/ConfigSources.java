package dev.polyqueue.api.aws.sqs.elasticmq;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import dev.polyqueue.platform.settings.InvalidSettingException;
import dev.polyqueue.provisioning.QueueFile;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.springframework.core.env.ConfigurableEnvironment;

/** The sources of ElasticMQ's configuration: HOCON files, and system properties that override single values. */
final class ConfigSources {

    /**
     * ElasticMQ's image and alpine-sqs always have their file, so commands name it even if nothing is mounted there.
     */
    private static final List<File> IMAGE_CONFIG_FILES =
            List.of(new File("/opt/elasticmq.conf"), new File("/opt/config/elasticmq.conf"));

    /**
     * The system properties that indicate an ElasticMQ configuration. {@code aws.*} is excluded, because the AWS SDK
     * uses it too.
     */
    private static final Pattern ELASTICMQ_PROPERTY = Pattern.compile(
            "(node-address|rest-sqs|rest-stats|queues|auto-create-queues|queues-storage|messages-storage)\\..+"
                    + "|generate-node-address|config\\.(file|override_with_env_vars)");

    private final List<String> files = new ArrayList<>();
    private final Map<String, Object> properties;

    /** @throws InvalidSettingException if a file is missing */
    ConfigSources(ConfigurableEnvironment environment) {
        this.properties = environment.getSystemProperties();
        for (QueueFile file : QueueFile.allOf(environment)) {
            if (file.isElasticMq() && !file.isMissingOptional()) {
                file.checkExists();
                files.add(file.path().toString());
            }
        }
        if (properties.get("config.file") instanceof String name) {
            File file = new File(name).getAbsoluteFile();
            files.removeIf(other -> {
                File replaced = new File(other).getAbsoluteFile();
                return replaced.equals(file) || IMAGE_CONFIG_FILES.contains(replaced);
            });
            if (file.isFile()) {
                files.add(name);
            } else if (file.exists() || !IMAGE_CONFIG_FILES.contains(file)) {
                throw new InvalidSettingException("config.file is " + name + ", but there is no such file");
            }
        }
    }

    boolean isEmpty() {
        return files.isEmpty() && properties.keySet().stream().noneMatch(ELASTICMQ_PROPERTY.asMatchPredicate());
    }

    /** The name of the sources in errors and warnings. */
    String name() {
        return files.isEmpty() ? "system properties" : String.join(", ", files);
    }

    /** Merges the sources as ElasticMQ does. Of several files, the later one wins. */
    Config load() {
        Config config = defaults();
        for (String file : files) {
            config = ConfigFile.parse(new File(file).getAbsoluteFile()).withFallback(config);
        }
        Properties overrides = new Properties();
        overrides.putAll(properties);
        Config system = ConfigFactory.parseProperties(
                overrides, ConfigParseOptions.defaults().setOriginDescription("system properties"));
        if ("true".equals(properties.get("config.override_with_env_vars"))) {
            system = ConfigFactory.systemEnvironmentOverrides().withFallback(system);
        }
        Config resolved = system.withFallback(config).resolve();
        for (String key : system.root().keySet()) { // Java's own properties were needed only for substitutions
            if (!config.root().containsKey(key)) {
                resolved = resolved.root().withoutKey(key).toConfig();
            }
        }
        ConfigFile.checkIncludedFiles(resolved);
        return resolved;
    }

    /** All of ElasticMQ's keys outside of queues, with their defaults. */
    static Config defaults() {
        return ConfigFactory.parseResources(ConfigSources.class, "reference.conf");
    }
}
