package dev.polyqueue.engine.redrive;

import dev.polyqueue.engine.message.MessageObserver.Moved;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one step of a move task.
 *
 * @param last whether no message is left that could be moved
 * @param failure why this step or an earlier one has left messages in the queue; null if none were left
 */
record MoveStep(List<Moved> moved, boolean last, MoveTask.@Nullable Failure failure) {}
