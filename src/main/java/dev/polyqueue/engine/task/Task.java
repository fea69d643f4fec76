package dev.polyqueue.engine.task;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A stored task, as far as {@link TaskRunner} needs to know it. */
public interface Task {

    /** The account whose clock the task follows. */
    String account();

    /** The maximum number of messages per second, or null for no limit. */
    @Nullable
    Integer perSecond();

    /** The number of messages changed so far, which is what the rate limits. */
    long doneMessages();

    /** How it has ended; empty while it is active. */
    Optional<TaskEndedEvent> outcome();
}
