package dev.polyqueue.platform.settings;

import dev.polyqueue.platform.text.TextFile;
import dev.polyqueue.platform.text.TextFile.NotUnicodeException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;

/** Decodes {@code application.properties} like the user's other files. Spring Boot would read it as ISO-8859-1. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class PropertiesFileLoader extends PropertiesPropertySourceLoader {

    @Override
    public String[] getFileExtensions() {
        return new String[] {"properties"};
    }

    /** @param encoding null unless the file's location names one */
    @Override
    public List<PropertySource<?>> load(String name, Resource file, @Nullable Charset encoding) throws IOException {
        return encoding == null
                ? super.load(name, asUtf8(file), StandardCharsets.UTF_8)
                : super.load(name, file, encoding);
    }

    private static Resource asUtf8(Resource file) throws IOException {
        try {
            return new ByteArrayResource(
                    TextFile.decode(file.getContentAsByteArray()).getBytes(StandardCharsets.UTF_8)) {
                @Override
                public String getDescription() {
                    return file.getDescription(); // messages name it as a setting's origin
                }
            };
        } catch (NotUnicodeException e) {
            throw new InvalidSettingException(
                    "The settings in " + file.getDescription() + " cannot be read. " + e.getMessage(), e);
        }
    }
}
