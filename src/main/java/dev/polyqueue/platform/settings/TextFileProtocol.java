package dev.polyqueue.platform.settings;

import dev.polyqueue.platform.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.ProtocolResolver;
import org.springframework.core.io.Resource;
import org.springframework.core.io.ResourceLoader;

/** Serves a user's text file as UTF-8, which Spring Boot expects when it loads or renews a PEM file. */
final class TextFileProtocol implements ProtocolResolver {

    static final String PREFIX = "text-file:";

    @Override
    public @Nullable Resource resolve(String location, ResourceLoader loader) {
        if (!location.startsWith(PREFIX)) {
            return null;
        }
        return new FileSystemResource(location.substring(PREFIX.length())) {
            @Override
            public InputStream getInputStream() throws IOException {
                return new ByteArrayInputStream(
                        TextFile.read(getFile().toPath()).getBytes(StandardCharsets.UTF_8));
            }
        };
    }
}
