package dev.polyqueue.platform.postgres;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Thrown if the bundled PostgreSQL cannot be used. The message is written for the person who starts the server. */
public final class EmbeddedPostgresException extends RuntimeException {

    EmbeddedPostgresException(String message) {
        super(message);
    }

    EmbeddedPostgresException(String message, Throwable cause) {
        super(message, cause);
    }

    /** @param problem the failed operation, such as {@code Cannot start PostgreSQL}; the reason is appended */
    static EmbeddedPostgresException of(String problem, IOException reason) {
        return new EmbeddedPostgresException(problem + ": " + reason(reason), reason);
    }

    /** Describes an error in a data directory: names the owner of the file and says what to do. */
    static EmbeddedPostgresException unusable(Path directory, Path part, IOException e) {
        String user = System.getProperty("user.name");
        String owner = e instanceof AccessDeniedException && Files.exists(directory) ? owner(part) : null;
        String advice;
        if (owner == null) {
            advice = "Set POLYQUEUE_DATA_DIR to a directory that the user " + user + " can write to.";
        } else if (owner.equals(user)) {
            advice = "It belongs to " + user + ", but is not writable. Change the permissions (chmod -R u+rwX "
                    + directory + "), or set POLYQUEUE_DATA_DIR to another directory.";
        } else {
            advice = "It belongs to " + owner + ", but Polyqueue runs as " + user + ". Run Polyqueue as " + owner
                    + ", change the owner (chown -R " + user + " " + directory
                    + "), or set POLYQUEUE_DATA_DIR to another directory.";
        }
        return new EmbeddedPostgresException(
                "The data directory " + directory + " cannot be used: " + reason(e) + ". " + advice, e);
    }

    /** The reason in words rather than as an exception class, with the file if the exception names one. */
    public static String reason(IOException e) {
        if (!(e instanceof FileSystemException failure) || failure.getFile() == null) {
            return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        }
        return describe(failure) + ": " + failure.getFile();
    }

    private static String describe(FileSystemException e) {
        return switch (e) {
            case AccessDeniedException _ -> "permission denied";
            case NoSuchFileException _ -> "no such file or directory";
            case FileAlreadyExistsException _ -> "file already exists";
            case NotDirectoryException _ -> "not a directory";
            default -> e.getReason() == null ? "file system error" : e.getReason();
        };
    }

    /** The owner of the file or, if it does not exist, of its nearest existing parent. Null if unknown. */
    private static @Nullable String owner(Path file) {
        Path existing = file;
        while (existing != null && !Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.getParent();
        }
        try {
            return existing == null
                    ? null
                    : Files.getOwner(existing, LinkOption.NOFOLLOW_LINKS).getName();
        } catch (IOException | UnsupportedOperationException _) {
            return null;
        }
    }

    /**
     * Whether startup failed because of the remains of a killed PostgreSQL: child processes that are still exiting, or
     * a zombie process. The directory lock guarantees that it is not in use.
     */
    boolean predecessorRemains() {
        String message = String.valueOf(getMessage());
        return message.contains("lock file \"postmaster.pid\" already exists")
                || message.contains("pre-existing shared memory block");
    }

    /** Whether another program has taken the port since it was found free. */
    boolean portTaken() {
        return String.valueOf(getMessage()).contains("could not create any TCP/IP sockets");
    }
}
