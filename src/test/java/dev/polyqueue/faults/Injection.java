package dev.polyqueue.faults;

import java.util.Set;

/**
 * A fault as it happened. Times are those of {@link History#now()}.
 *
 * @param affected numbers of the servers whose requests it could hit
 * @param healed when it and any fault that overlapped it were over
 * @param running numbers of the servers that had to work after that
 * @param observedUntil when they were seen to work, or the test gave up waiting
 */
record Injection(
        Fault fault, Set<Integer> affected, long start, long healed, Set<Integer> running, long observedUntil) {

    @Override
    public String toString() {
        return "%s..%s %s of servers %s, then servers %s observed until %s"
                .formatted(
                        History.format(start),
                        History.format(healed),
                        fault,
                        affected,
                        running,
                        History.format(observedUntil));
    }
}
