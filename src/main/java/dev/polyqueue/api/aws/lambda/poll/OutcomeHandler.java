package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.api.aws.lambda.invoke.Outcome;
import dev.polyqueue.engine.function.MappingDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Deletes the messages that a mapping is done with, and leaves the failed ones in the queue (contract section 4). */
final class OutcomeHandler {

    private final LeaseKeeper leases;
    private final NextBatch next;
    private final MappingReporter reporter;

    OutcomeHandler(LeaseKeeper leases, NextBatch next, MappingReporter reporter) {
        this.leases = leases;
        this.next = next;
        this.reporter = reporter;
    }

    /** Settles the messages that are not for the function. */
    void settle(BatchReader.Received received) {
        if (!received.refused().isEmpty()) {
            reporter.filtered(leases.queue(), HeldMessage.receipts(received.refused()));
            leases.delete(received.refused());
        }
        // Only a message that had the filters' whole time to itself is to blame.
        List<HeldMessage> undecided = received.undecided();
        int blamed = undecided.size() == received.deliveries().size() ? Math.min(1, undecided.size()) : 0;
        fail(undecided.subList(0, blamed), BatchReader.Received.UNDECIDED_REASON);
        leases.release(undecided.subList(blamed, undecided.size()));
    }

    /** Settles a batch that has reached the function. */
    void settle(EventBatch batch, EventBatch.Result result, MappingDefinition mapping) {
        // A trial ignores the pause, so it must not make a dead letter of what may be an outage's victim
        if (batch.purpose() == EventBatch.Purpose.TRIAL
                && result.outcome() == Outcome.Kind.ENDPOINT_ERROR
                && batch.messages().getFirst().receipt().isLastReceive(leases.queue())) {
            leases.release(batch.messages());
            return;
        }
        Set<String> failedIds = failedIds(result, mapping);
        String misspelling = result.response().misspelling();
        if (misspelling != null) {
            reporter.misspelledKey(misspelling, failedIds.isEmpty());
        }
        List<HeldMessage> done = new ArrayList<>();
        List<HeldMessage> failed = new ArrayList<>();
        Set<String> failedGroups = new HashSet<>();
        for (HeldMessage message : batch.messages()) {
            String group = message.messageGroup();
            if (failedIds.contains(message.id())) {
                failed.add(message);
                if (group != null) {
                    failedGroups.add(group);
                }
            } else {
                done.add(message);
                if (failedGroups.contains(group)) {
                    reporter.mistake("deleted a message that follows a failed one in its message group. To preserve the"
                            + " order, the function must also list all later messages in batchItemFailures");
                }
            }
        }
        leases.delete(done);
        releaseFollowers(failed);
        fail(failed, result.response().reason());
    }

    /** Releases the later messages of the same FIFO message groups, which did not fit into the event. */
    void releaseFollowers(List<HeldMessage> messages) {
        leases.release(next.takeFollowersOf(messages));
    }

    private Set<String> failedIds(EventBatch.Result result, MappingDefinition mapping) {
        BatchResponse response = result.response();
        if (result.outcome() != Outcome.Kind.SUCCESS || mapping.reportsItemFailures()) {
            return response.failed();
        }
        if (response.isValid() && !response.failed().isEmpty()) {
            reporter.mistake("deleted messages that the function listed in batchItemFailures, because its"
                    + " FunctionResponseTypes does not include ReportBatchItemFailures");
        }
        return Set.of();
    }

    private void fail(List<HeldMessage> failed, String reason) {
        if (failed.isEmpty()) {
            return;
        }
        reporter.failed(leases.queue(), HeldMessage.receipts(failed), reason);
        leases.fail(failed, reason);
    }
}
