package dev.polyqueue.engine.message;

/**
 * Which messages to show without receiving them. Visible messages are always included.
 *
 * @param limit maximum number of messages, at least 1
 * @param bytes total size of bodies and attributes after which no further message is included, unless the memory budget allows
 *     less; the first message is always included
 */
public record Browse(boolean inFlight, boolean delayed, int limit, long bytes) {

    /**
     * A message found by browsing a queue.
     *
     * @param visibleAt epoch milliseconds from which it can be received
     */
    public record Browsed(Peeked seen, long visibleAt) {

        /** Whether neither a delay nor a visibility timeout hides it. */
        public boolean isVisible(long now) {
            return visibleAt <= now;
        }

        /** Whether its delay is not over yet. */
        public boolean isDelayed(long now) {
            return !isVisible(now) && seen.receiveCount() == 0;
        }
    }
}
