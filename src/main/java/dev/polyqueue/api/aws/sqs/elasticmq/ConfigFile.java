package dev.polyqueue.api.aws.sqs.elasticmq;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigParseable;
import com.typesafe.config.ConfigSyntax;
import dev.polyqueue.platform.text.TextFile;
import dev.polyqueue.platform.text.TextFile.NotUnicodeException;
import java.io.File;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A HOCON file that is decoded by {@link TextFile}, as are the files that it includes. The library would read them all
 * as UTF-8, and replace what is not.
 *
 * @param depth how many includes have led to it
 */
record ConfigFile(File file, ConfigParseOptions options, int depth) implements ConfigParseable {

    /** The library's own limit, which it applies only to the files that it opens. */
    private static final int MAX_DEPTH = 50;

    @Override
    public ConfigOrigin origin() {
        return ConfigOriginFactory.newFile(file.getPath());
    }

    @Override
    public ConfigObject parse(ConfigParseOptions given) {
        if (depth > MAX_DEPTH) {
            throw new ConfigException.Generic("the includes that lead to " + file + " probably form a cycle");
        }
        ConfigSyntax syntax = file.getName().endsWith(".properties") ? ConfigSyntax.PROPERTIES : ConfigSyntax.CONF;
        ConfigParseOptions own =
                given.setSyntax(syntax).setOriginDescription(file.getPath()).setIncluder(new Includer(this, null));
        try {
            return ConfigFactory.parseString(TextFile.read(file.toPath()), own).root();
        } catch (NotUnicodeException notUnicode) {
            throw new ConfigException.Generic(file + " " + NotUnicodeException.REASON, notUnicode);
        } catch (IOException unreadable) {
            throw new ConfigException.Generic(
                    file + " cannot be read (" + unreadable.getClass().getSimpleName() + ")", unreadable);
        }
    }

    /** @param library the library's includer, which knows the rules for URLs and for names without an extension */
    private record Includer(ConfigFile parent, @Nullable ConfigIncluder library)
            implements ConfigIncluder, ConfigIncluderFile {

        @Override
        public ConfigIncluder withFallback(ConfigIncluder fallback) {
            return new Includer(parent, fallback);
        }

        @Override
        public ConfigObject include(ConfigIncludeContext context, String name) {
            return Objects.requireNonNull(library).include(new Siblings(parent, context), name);
        }

        @Override
        public ConfigObject includeFile(ConfigIncludeContext context, File included) {
            return include(context, included.getAbsolutePath());
        }
    }

    /** Looks for an included file next to its parent, and then on the class path. */
    private record Siblings(ConfigFile parent, ConfigIncludeContext classPath) implements ConfigIncludeContext {

        @Override
        public ConfigParseable relativeTo(String name) {
            File included = new File(name).isAbsolute() ? new File(name) : new File(parent.file.getParent(), name);
            return included.isFile()
                    ? new ConfigFile(included, parent.options, parent.depth + 1)
                    : classPath.relativeTo(name);
        }

        @Override
        public ConfigParseOptions parseOptions() {
            return classPath.parseOptions();
        }

        @Override
        public ConfigIncludeContext setParseOptions(ConfigParseOptions options) {
            return new Siblings(parent, classPath.setParseOptions(options));
        }
    }
}
