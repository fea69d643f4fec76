package dev.polyqueue.api.oci;

import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Sets new visibility timeouts (contract section 3.5). */
final class UpdateMessages {

    static final int MAX_VISIBILITY_SECONDS = 43_200;
    private static final String VISIBILITY = "visibilityInSeconds";

    private final QueueDirectory directory;
    private final MessageService messages;
    private final Receipts receipts;
    private final Clock clock;

    UpdateMessages(QueueDirectory directory, MessageService messages, Receipts receipts, Clock clock) {
        this.directory = directory;
        this.messages = messages;
        this.receipts = receipts;
        this.clock = clock;
    }

    record Updated(long id, String visibleAfter) {}

    CompletableFuture<OciResponse> updateOne(Call call) {
        int visibility = visibility(call.fields(), 0, MAX_VISIBILITY_SECONDS);
        OciGroup group = directory.openGroupOrDeadLetters(call);
        List<VisibilityChange> change = List.of(change(group, call.path().get(1), visibility));
        return messages.changeVisibility(group.engineQueue(), change, ReceiptRule.LATEST)
                .thenApply(settled -> OciResponse.ok(updated(group, settled.get(0))));
    }

    private record Entry(String receipt, int visibilitySeconds) {

        static Entry read(JsonFields fields) {
            String receipt = fields.requiredText("receipt");
            return new Entry(receipt, visibility(fields, Integer.MIN_VALUE, Integer.MAX_VALUE));
        }
    }

    CompletableFuture<OciResponse> updateBatch(Call call) {
        List<Entry> entries =
                call.fields().batch("entries").stream().map(Entry::read).toList();
        OciGroup group = directory.openGroupOrDeadLetters(call);
        return BatchResult.run(
                VisibilityChange.class,
                entries.stream()
                        .map(entry -> BatchResult.resultOrFailure(() -> {
                            JsonFields.checkRange(VISIBILITY, entry.visibilitySeconds, 0, MAX_VISIBILITY_SECONDS);
                            return change(group, entry.receipt, entry.visibilitySeconds);
                        }))
                        .toList(),
                valid -> messages.changeVisibility(group.engineQueue(), valid, ReceiptRule.LATEST),
                settled -> updated(group, settled));
    }

    private static int visibility(JsonFields fields, int min, int max) {
        Integer visibility = fields.integer(VISIBILITY, min, max);
        if (visibility == null) {
            throw OciErrors.missing(VISIBILITY);
        }
        return visibility;
    }

    private VisibilityChange change(OciGroup group, String receipt, int visibilitySeconds) {
        return new VisibilityChange(receipts.read(group, receipt), TimeUnit.SECONDS.toMillis(visibilitySeconds));
    }

    /** @throws OciException if the message no longer exists */
    private Updated updated(OciGroup group, Settled settled) {
        Receipt receipt = settled.receipt();
        if (receipt == null) {
            throw Receipts.unknown();
        }
        // A message made visible at once returns to its old position, so its visibility time may lie in the past.
        long visibleAt = Math.min(
                Math.max(receipt.visibleAt(), clock.now()), group.queue().expiry(receipt.sentAt()));
        return new Updated(MessageContent.id(receipt.id()), OciResponse.time(visibleAt));
    }
}
