package dev.polyqueue.api.aws.sqs.elasticmq;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import dev.polyqueue.platform.text.TextFile;
import dev.polyqueue.platform.text.TextFile.NotUnicodeException;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses a HOCON file. The library reads every file as UTF-8, and silently replaces what is not. */
final class ConfigFile {

    private ConfigFile() {}

    /** @param file absolute, because included files are looked up in its directory */
    static Config parse(File file) {
        ConfigParseOptions options = ConfigParseOptions.defaults()
                .setSyntax(file.getName().endsWith(".properties") ? ConfigSyntax.PROPERTIES : ConfigSyntax.CONF)
                .setAllowMissing(false);
        try {
            String text = TextFile.read(file.toPath());
            return isUtf8(file.toPath())
                    ? ConfigFactory.parseFile(file, options.setClassLoader(new ClassPath(null)))
                    : ConfigFactory.parseString(
                            text, options.setClassLoader(new ClassPath(file)).setOriginDescription(file.getPath()));
        } catch (NotUnicodeException notUnicode) {
            throw new ConfigException.Generic(file + " " + NotUnicodeException.REASON, notUnicode);
        } catch (IOException unreadable) {
            throw new ConfigException.Generic(
                    file + " cannot be read (" + unreadable.getClass().getSimpleName() + ")", unreadable);
        } catch (ConfigException broken) {
            checkEncoding(Stream.ofNullable(broken.origin()));
            throw broken;
        }
    }

    /** Checks that the included files that have supplied values are in UTF-8. */
    static void checkIncludedFiles(Config resolved) {
        checkEncoding(resolved.entrySet().stream().map(entry -> entry.getValue().origin()));
    }

    private static void checkEncoding(Stream<ConfigOrigin> origins) {
        origins.map(ConfigOrigin::filename).filter(Objects::nonNull).distinct().forEach(name -> {
            if (!isUtf8(Path.of(name))) {
                throw new ConfigException.Generic(name + " is not valid UTF-8, which an included file must be");
            }
        });
    }

    private static boolean isUtf8(Path file) {
        try {
            Files.readString(file);
            return true;
        } catch (IOException failure) {
            return !(failure instanceof CharacterCodingException);
        }
    }

    /** Lets {@code include classpath(...)} find the files that ElasticMQ has there, and none of this server's. */
    private static final class ClassPath extends ClassLoader {

        /** A file that is parsed as text, whose includes the library looks for on the class path. */
        private final @Nullable File decoded;

        ClassPath(@Nullable File decoded) {
            this.decoded = decoded;
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            URL found = ConfigFile.class.getResource(name);
            if (found == null && decoded != null) {
                File sibling = new File(decoded.getParent(), name);
                File file = sibling.isFile() ? sibling : new File("/", name); // the library drops a leading slash
                found = file.isFile() ? file.toURI().toURL() : null;
            }
            return Collections.enumeration(Stream.ofNullable(found).toList());
        }
    }
}
