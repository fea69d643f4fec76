package dev.polyqueue.api.aws.lambda.poll;

import dev.polyqueue.api.aws.lambda.invoke.Outcome;
import dev.polyqueue.engine.function.MappingDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Deletes the messages that a mapping is done with, and leaves the failed ones in the queue (contract section 4). */
final class Settler {

    private final Leases leases;
    private final NextBatch next;
    private final Reporter reporter;

    Settler(Leases leases, NextBatch next, Reporter reporter) {
        this.leases = leases;
        this.next = next;
        this.reporter = reporter;
    }

    /** Settles the messages that are not for the function. */
    void settle(Intake.Received received) {
        if (!received.refused().isEmpty()) {
            reporter.filtered(leases.queue(), HeldMessage.receipts(received.refused()));
            leases.delete(received.refused());
        }
        fail(received.undecided(), List.of(), Intake.Received.UNDECIDED_REASON);
    }

    /** Settles a batch that has reached the function. */
    void settle(List<HeldMessage> batch, Batch.Result result, MappingDefinition mapping) {
        Set<String> failedIds = failedIds(result, mapping);
        List<HeldMessage> done = new ArrayList<>();
        List<HeldMessage> failed = new ArrayList<>();
        Set<String> failedGroups = new HashSet<>();
        for (HeldMessage message : batch) {
            String group = message.messageGroup();
            if (failedIds.contains(message.id())) {
                failed.add(message);
                if (group != null) {
                    failedGroups.add(group);
                }
            } else {
                done.add(message);
                if (failedGroups.contains(group)) {
                    reporter.mistake("has deleted a message that follows a failed one in its message group. To keep the"
                            + " order, the function must name all that follow in batchItemFailures");
                }
            }
        }
        leases.delete(done);
        fail(failed, next.takeAllOf(failedGroups), result.response().reason());
    }

    private Set<String> failedIds(Batch.Result result, MappingDefinition mapping) {
        BatchResponse response = result.response();
        if (result.outcome() != Outcome.Kind.SUCCESS || mapping.reportsItemFailures()) {
            return response.failed();
        }
        if (response.isValid() && !response.failed().isEmpty()) {
            reporter.mistake("has deleted messages that the function named in batchItemFailures, because its"
                    + " FunctionResponseTypes lack ReportBatchItemFailures");
        }
        return Set.of();
    }

    /** @param followers later messages of the same FIFO message groups, which did not fit into the event */
    private void fail(List<HeldMessage> failed, List<HeldMessage> followers, String reason) {
        if (failed.isEmpty()) {
            return;
        }
        reporter.failed(leases.queue(), HeldMessage.receipts(failed), reason);
        List<HeldMessage> returning = new ArrayList<>(failed);
        returning.addAll(followers);
        leases.fail(returning);
    }
}
