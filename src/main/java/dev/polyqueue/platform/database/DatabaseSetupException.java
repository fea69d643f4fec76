package dev.polyqueue.platform.database;

/** Thrown if the database cannot be used. The message is written for the person who starts the server. */
public final class DatabaseSetupException extends RuntimeException {

    DatabaseSetupException(String message) {
        super(message);
    }

    DatabaseSetupException(String message, Throwable cause) {
        super(message, cause);
    }
}
