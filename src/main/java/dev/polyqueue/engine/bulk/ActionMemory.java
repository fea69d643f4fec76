package dev.polyqueue.engine.bulk;

import dev.polyqueue.engine.OverloadedException;
import dev.polyqueue.engine.message.MemoryBudget;
import dev.polyqueue.engine.message.MemoryBudget.Reservation;
import java.util.ArrayList;
import java.util.List;

/**
 * The memory for the messages that an action's steps read, one step at a time. A throttled request must have changed
 * nothing, or its retry would miscount. So the action keeps its memory between steps, and is never refused once begun.
 */
final class ActionMemory implements AutoCloseable {

    private final MemoryBudget budget;
    private final List<Reservation> reservations = new ArrayList<>();
    private long held;
    private boolean hasBegun;

    ActionMemory(MemoryBudget budget) {
        this.budget = budget;
    }

    /** @throws OverloadedException if the budget has no room for such a step, and none has changed anything yet */
    void require(long bytes) {
        if (bytes > held) {
            long more = bytes - held;
            reservations.add(
                    hasBegun ? budget.reserve(more) : budget.tryReserve(more).orElseThrow(OverloadedException::new));
            held = bytes;
        }
    }

    /** Call it when a step has been committed. */
    void committed(BulkResult step) {
        hasBegun |= step.done() > 0;
    }

    @Override
    public void close() {
        reservations.forEach(Reservation::close);
    }
}
