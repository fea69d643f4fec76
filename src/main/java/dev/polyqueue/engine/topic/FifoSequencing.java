package dev.polyqueue.engine.topic;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * The messages of one publish to a FIFO topic, and the outcome of sequencing them: either all get sequence numbers, or
 * none does because some are duplicates. The storing transaction sets the outcome, and sets it again if it is retried,
 * so the outcome is final only after the commit.
 */
final class FifoSequencing {

    /**
     * One of the messages.
     *
     * @param sequenceWriters one for each queue's copy of the message; they write the sequence number into that copy
     */
    record Candidate(DeduplicationId deduplicationId, long publicationId, List<LongConsumer> sequenceWriters) {}

    final long topicId;
    /** The time of the topic's account, in epoch milliseconds. */
    final long now;
    /** The messages, which have distinct deduplication IDs. */
    final List<Candidate> candidates;

    private Map<DeduplicationId, Published> results = Map.of();
    private boolean accepted;

    FifoSequencing(long topicId, long now, List<Candidate> candidates) {
        this.topicId = topicId;
        this.now = now;
        this.candidates = candidates;
    }

    /** Accepts the messages and numbers them consecutively. */
    void accept(long firstSequence) {
        results = new HashMap<>();
        for (Candidate candidate : candidates) {
            long sequence = firstSequence + results.size();
            candidate.sequenceWriters().forEach(writer -> writer.accept(sequence));
            results.put(candidate.deduplicationId(), new Published(candidate.publicationId(), sequence));
        }
        accepted = true;
    }

    /**
     * Refuses all messages.
     *
     * @param originals for each duplicate, the result of the original publish; not empty
     */
    void refuse(Map<DeduplicationId, Published> originals) {
        results = originals;
        accepted = false;
    }

    boolean isAccepted() {
        return accepted;
    }

    /** The results for all messages if they were accepted, otherwise only for the duplicates. */
    Map<DeduplicationId, Published> results() {
        return results;
    }
}
