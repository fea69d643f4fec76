package dev.polyqueue.platform.backup;

/** Thrown if a backup cannot be taken or restored. The message is written for the person who runs the command. */
public final class BackupException extends RuntimeException {

    public BackupException(String message) {
        super(message);
    }

    public BackupException(String message, Throwable cause) {
        super(message, cause);
    }
}
