package dev.polyqueue.command;

/** An option is wrong, which has its own exit status. */
final class UsageException extends CommandException {

    UsageException(String message) {
        super(message);
    }
}
