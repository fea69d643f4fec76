package dev.polyqueue.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Records what clients have attempted and what the server has confirmed. Messages are identified by their unique
 * bodies.
 */
final class Ledger {

    private final Set<String> sending = ConcurrentHashMap.newKeySet();
    private final Set<String> sent = ConcurrentHashMap.newKeySet();
    private final Set<String> received = ConcurrentHashMap.newKeySet();
    private final AtomicInteger repeated = new AtomicInteger();
    private final Set<String> deleting = ConcurrentHashMap.newKeySet();
    private final Set<String> deleted = ConcurrentHashMap.newKeySet();
    private final Queue<SdkException> failures = new ConcurrentLinkedQueue<>();

    void sending(String body) {
        sending.add(body);
    }

    void sent(String body) {
        sent.add(body);
    }

    void received(String body) {
        if (!received.add(body)) {
            repeated.incrementAndGet();
        }
    }

    void deleting(String body) {
        deleting.add(body);
    }

    void deleted(String body) {
        deleted.add(body);
    }

    void failed(SdkException failure) {
        failures.add(failure);
    }

    /** The messages whose send has been confirmed so far. */
    Set<String> confirmedSends() {
        return new HashSet<>(sent);
    }

    /** The messages that a client has tried to delete so far. */
    Set<String> attemptedDeletes() {
        return new HashSet<>(deleting);
    }

    int deletions() {
        return deleted.size();
    }

    Queue<SdkException> failures() {
        return failures;
    }

    /**
     * Checks the messages that were left in the queue after all clients had stopped, each received and deleted once.
     */
    void balance(List<String> left) {
        assertThat(left).as("each message is in the queue once").doesNotHaveDuplicates();
        Set<String> found = new HashSet<>(left);
        assertThat(sending).as("only messages that were sent").containsAll(found);

        Set<String> lost = new HashSet<>(sent);
        lost.removeAll(deleting);
        lost.removeAll(found);
        assertThat(lost).as("sent, not deleted, but not in the queue").isEmpty();

        Set<String> back = new HashSet<>(deleted);
        back.retainAll(found);
        assertThat(back).as("deleted, but still in the queue").isEmpty();
    }

    @Override
    public String toString() {
        return sent.size() + " of " + sending.size() + " sends and " + deleted.size() + " of " + deleting.size()
                + " deletes were confirmed, " + failures.size() + " calls failed, " + repeated + " of "
                + (received.size() + repeated.get()) + " receives were repeated";
    }
}
