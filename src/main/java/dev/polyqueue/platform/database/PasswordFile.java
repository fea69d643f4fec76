package dev.polyqueue.platform.database;

import dev.polyqueue.platform.text.TextFile;
import dev.polyqueue.platform.text.TextFile.NotUnicodeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.postgresql.PGProperty;
import org.postgresql.plugin.AuthenticationPlugin;
import org.postgresql.plugin.AuthenticationRequestType;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;

/**
 * Reads the database password from a file each time the JDBC driver logs in, so that it can be rotated without a
 * restart. The class is public because the driver instantiates it by name.
 */
public final class PasswordFile implements AuthenticationPlugin {

    private static final String PATH_PROPERTY = "polyqueuePasswordFile";

    /** Cloud providers' access tokens have a few thousand bytes. */
    private static final int MAX_KIB = 64;

    private final String path;

    /** @param properties the connection's driver properties */
    public PasswordFile(Properties properties) {
        this.path = properties.getProperty(PATH_PROPERTY, "");
    }

    /**
     * Returns the driver properties that make it use the file.
     *
     * @throws DatabaseSetupException if the file holds no password now
     */
    static Map<String, String> driverProperties(String path) {
        try {
            read(path);
        } catch (PSQLException e) {
            throw new DatabaseSetupException(e.getMessage() + ".", e);
        }
        return Map.of(
                PGProperty.AUTHENTICATION_PLUGIN_CLASS_NAME.getName(),
                PasswordFile.class.getName(),
                PATH_PROPERTY,
                path);
    }

    @Override
    public char[] getPassword(AuthenticationRequestType type) throws PSQLException {
        return read(path).toCharArray();
    }

    private static String read(String path) throws PSQLException {
        try {
            Path file = Path.of(path);
            if (!Files.isRegularFile(file)) { // reading a pipe could block forever
                throw unusable(path, Files.exists(file) ? "is not a regular file" : "does not exist");
            }
            if (Files.size(file) > MAX_KIB * 1024L) {
                throw unusable(path, "is larger than " + MAX_KIB + " KiB");
            }
            String password = TextFile.read(file).replaceFirst("[\\r\\n]+\\z", "");
            if (password.isEmpty()) {
                throw unusable(path, "is empty");
            }
            return password;
        } catch (NotUnicodeException _) {
            throw unusable(path, NotUnicodeException.REASON);
        } catch (IOException | InvalidPathException e) {
            throw unusable(path, "cannot be read (" + e.getClass().getSimpleName() + ")");
        }
    }

    private static PSQLException unusable(String path, String reason) {
        return new PSQLException(
                "The file " + path + " in POLYQUEUE_DATABASE_PASSWORD_FILE " + reason, PSQLState.INVALID_PASSWORD);
    }
}
