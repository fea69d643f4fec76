package dev.polyqueue.api.aws.lambda.invoke;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A fair semaphore for each key, for which no thread waits. Each request names a limit, and no permit is granted that
 * would exceed the limit of any holder. An unused key takes no memory.
 */
final class KeyedSemaphore {

    private final Map<String, Line> lines = new HashMap<>();

    /** Queues a request, which must be closed whether or not it was granted. */
    Permit request(String key, int limit) {
        Permit permit;
        synchronized (this) {
            permit = new Permit(lines.computeIfAbsent(key, Line::new), limit);
            permit.line.waiting.add(permit);
        }
        grant(permit.line);
        return permit;
    }

    /** Runs the callbacks outside the lock, and in a loop rather than by recursion, since each may close its permit. */
    private void grant(Line line) {
        synchronized (this) {
            if (line.granting) {
                return;
            }
            line.granting = true;
        }
        for (Permit next = admitNext(line); next != null; next = admitNext(line)) {
            next.granted.complete(next);
        }
    }

    private synchronized @Nullable Permit admitNext(Line line) {
        Permit first = line.waiting.isEmpty() ? null : line.waiting.getFirst();
        int taken = line.holders.size();
        if (first != null && taken < first.limit && line.holders.stream().allMatch(holder -> taken < holder.limit)) {
            line.waiting.remove(first);
            line.holders.add(first);
            return first;
        }
        line.granting = false;
        if (first == null && taken == 0) {
            lines.remove(line.key, line);
        }
        return null;
    }

    private static final class Line {

        final String key;
        final SequencedSet<Permit> waiting = new LinkedHashSet<>();
        final Set<Permit> holders = new HashSet<>();
        boolean granting;

        Line(String key) {
            this.key = key;
        }
    }

    /** A request for a permit, and then the permit. */
    final class Permit {

        private final Line line;
        private final int limit;
        private final CompletableFuture<Permit> granted = new CompletableFuture<>();

        private Permit(Line line, int limit) {
            this.line = line;
            this.limit = limit;
        }

        /** Never completes if the request is withdrawn first. */
        CompletableFuture<Permit> granted() {
            return granted;
        }

        /** Withdraws the request, or returns the permit. Closing it again has no effect. */
        void close() {
            synchronized (KeyedSemaphore.this) {
                line.waiting.remove(this);
                line.holders.remove(this);
            }
            grant(line);
        }
    }
}
