package dev.polyqueue.command;

/** A command has failed. The message tells its user why, and what to do. */
class CommandException extends RuntimeException {

    CommandException(String message) {
        super(message);
    }

    CommandException(String message, Throwable cause) {
        super(message, cause);
    }
}
