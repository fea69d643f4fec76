package dev.polyqueue.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.http.HttpHeaders;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;

/** Users for tests of a secured server. */
public final class TestUsers {

    public static final String OPERATOR = "olivia";
    public static final String VIEWER = "victor";
    public static final String PASSWORD = "päss:word";

    /** With the lowest cost, to save time. */
    public static final String HASH = new BCryptPasswordEncoder(4).encode(PASSWORD);

    /** The section of a keys file with both users. More can be appended. */
    public static final String YAML = "users:\n" + entry(OPERATOR, "operator") + entry(VIEWER, "viewer");

    private TestUsers() {}

    /** The line of a keys file for a user with {@link #PASSWORD}. */
    public static String entry(String name, String role) {
        return "  - {name: %s, passwordHash: '%s', role: %s}\n".formatted(name, HASH, role);
    }

    /** The value of the header {@code Authorization} for a user with {@link #PASSWORD}. */
    public static String basic(String name) {
        return basic(name, PASSWORD);
    }

    public static String basic(String name, String password) {
        return "Basic " + HttpHeaders.encodeBasicAuth(name, password, StandardCharsets.UTF_8);
    }

    /** Writes a keys file with both users after the given sections, and returns the setting that names it. */
    public static String keysFile(String sections) {
        try {
            Path file = Files.createTempFile(Path.of("target"), "keys", ".yaml");
            return "polyqueue.keys-file="
                    + Files.writeString(file, sections + "\n" + YAML).toAbsolutePath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
