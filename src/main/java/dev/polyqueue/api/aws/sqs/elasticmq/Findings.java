package dev.polyqueue.api.aws.sqs.elasticmq;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import dev.polyqueue.platform.yaml.Location;
import dev.polyqueue.platform.yaml.Problems;
import dev.polyqueue.platform.yaml.Section;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The problems found in a configuration: errors, with which ElasticMQ would not start either, and warnings. */
final class Findings {

    private final Problems errors = new Problems();
    private final Problems warnings = new Problems();
    private final String source;

    /** @param source the name of the configuration, for values that have no line in a file */
    Findings(String source) {
        this.source = source;
    }

    /**
     * Runs a step that reads values. Records an error and returns null if one is missing, malformed or of the wrong
     * type.
     */
    <T> @Nullable T check(Supplier<T> step) {
        try {
            return step.get();
        } catch (ConfigException broken) {
            String reason = String.valueOf(broken.getMessage());
            ConfigOrigin origin = broken.origin();
            if (origin != null && reason.startsWith(origin.description() + ": ")) {
                reason = reason.substring(origin.description().length() + 2);
            }
            errors.add(location(origin), reason.replaceAll("\\s+", " "));
        } catch (StackOverflowError _) {
            errors.add(Location.of(source), "the file is nested too deeply to be read");
        }
        return null;
    }

    /** @param text how the server deviates from the value, without a full stop */
    void warn(ConfigValue value, String text) {
        warnings.add(location(value.origin()), text);
    }

    /** @param what the name of the section, for the message */
    void warnOfUnknownKeys(Config section, String what, List<String> known) {
        section.root().forEach((key, value) -> {
            if (!known.contains(key)) {
                warn(value, "ignored, as it is in ElasticMQ: " + Section.unknownKey(key, what, known));
            }
        });
    }

    Location location(@Nullable ConfigOrigin origin) {
        return origin == null || origin.resource() != null || origin.lineNumber() < 1
                ? Location.of(source)
                : new Location(origin.withLineNumber(-1).description(), origin.lineNumber(), 0);
    }

    /** @throws dev.polyqueue.platform.settings.InvalidSettingException if there are errors */
    void throwIfInvalid() {
        errors.throwIfAny("ElasticMQ's configuration", source);
    }

    /** A line for each warning, sorted by location. */
    List<String> warnings() {
        return warnings.lines();
    }
}
