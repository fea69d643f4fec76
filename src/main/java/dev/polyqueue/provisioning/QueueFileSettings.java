package dev.polyqueue.provisioning;

import dev.polyqueue.platform.settings.InvalidSettingException;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/**
 * The setting {@code polyqueue.queues}.
 *
 * @param queues the queue files to apply at startup. Prefix a path with {@code optional:} if the file might not exist,
 *     and with {@code name=} to name a template
 */
@ConfigurationProperties(QueueFileSettings.PREFIX)
record QueueFileSettings(@DefaultValue List<String> queues) {

    static final String PREFIX = "polyqueue";

    /** @throws InvalidSettingException if an entry cannot be a file path */
    QueueFileSettings {
        queues = queues.stream().filter(file -> !file.isBlank()).toList();
        queues.forEach(QueueFile::of);
    }

    static QueueFileSettings of(Environment environment) {
        return Binder.get(environment).bindOrCreate(PREFIX, QueueFileSettings.class);
    }

    static InvalidSettingException invalid(String reason) {
        return new InvalidSettingException("polyqueue.queues " + reason);
    }
}
