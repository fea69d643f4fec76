package dev.polyqueue.engine.message.batch;

import dev.polyqueue.engine.message.ClaimTrace;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.store.RowVersion;
import dev.polyqueue.engine.queue.Queue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The take-back of some receives, which may be attempted any number of times. It changes only one version of each row:
 * the one that the claim has written, or else the one that the first attempt has found. So an attempt has no effect if
 * the claim was rolled back, or if an earlier attempt has committed unnoticed.
 */
final class TakeBack {

    final Queue queue;
    final List<VisibilityChange> changes;
    private final boolean followsExtensions;
    private final Consumer<List<Settled>> onCommit;

    /** The {@code change_id} of each row's version, once it is known. */
    private final Map<Receipt, Long> versions = new ConcurrentHashMap<>();

    private volatile List<Settled> results = List.of();

    TakeBack(Queue queue, List<VisibilityChange> changes, ReceiptRule rule, Consumer<List<Settled>> onCommit) {
        this.queue = queue;
        this.changes = changes;
        this.followsExtensions = rule == ReceiptRule.LATEST;
        this.onCommit = onCommit;
        for (VisibilityChange change : changes) {
            ClaimTrace trace = change.trace();
            if (trace != null) {
                versions.put(change.receipt(), trace.changeId());
            }
        }
    }

    List<Receipt> receipts() {
        return changes.stream().map(VisibilityChange::receipt).toList();
    }

    /** The ID under which the receive is remembered, or null. */
    @Nullable
    String attemptId() {
        ClaimTrace trace = changes.getFirst().trace();
        return trace == null ? null : trace.attemptId();
    }

    /**
     * Returns a job for the messages that these receives still have.
     *
     * @param rows the locked messages, by receipt
     * @param committed gets a result for each of the {@link #changes}, after the commit
     */
    SettleJob attempt(Map<Receipt, RowVersion> rows, Consumer<List<Settled>> committed) {
        List<Integer> positions = new ArrayList<>();
        List<Receipt> current = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            Receipt receipt = changes.get(i).receipt();
            RowVersion row = rows.get(receipt);
            if (row != null && isStillHeld(receipt, row)) {
                positions.add(i);
                current.add(receipt.hiddenUntil(row.visibleAt()));
            }
        }
        List<VisibilityChange> takeBacks =
                current.stream().map(VisibilityChange::takeBack).toList();
        return new SettleJob(queue, current, takeBacks, ReceiptRule.ONCE, 0, settled -> {
            List<Settled> all = new ArrayList<>(Collections.nCopies(changes.size(), Settled.GONE));
            for (int i = 0; i < positions.size(); i++) {
                all.set(positions.get(i), settled.get(i));
            }
            committed.accept(all);
        });
    }

    private boolean isStillHeld(Receipt receipt, RowVersion row) {
        return row.receiveCount() == receipt.receiveCount()
                && (followsExtensions || row.visibleAt() == receipt.visibleAt())
                && versions.computeIfAbsent(receipt, _ -> row.changeId()) == row.changeId();
    }

    /** Records and reports the results of the first attempt that is known to have committed. */
    void finish(List<Settled> settled) {
        results = settled;
        onCommit.accept(settled);
    }

    List<Settled> results() {
        return results;
    }
}
