package dev.polyqueue.api.oci;

import dev.polyqueue.engine.message.MessageService;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.Settled.Outcome;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Deletes messages from a consumer group (contract section 3.5). */
final class DeleteMessages {

    private final QueueDirectory directory;
    private final MessageService messages;
    private final Receipts receipts;

    DeleteMessages(QueueDirectory directory, MessageService messages, Receipts receipts) {
        this.directory = directory;
        this.messages = messages;
        this.receipts = receipts;
    }

    CompletableFuture<OciResponse> deleteOne(Call call) {
        OciGroup group = directory.openGroupOrDeadLetters(call);
        Receipt receipt = receipts.read(group, call.path().get(1));
        return messages.delete(group.engineQueue(), List.of(receipt), ReceiptRule.LATEST)
                .thenApply(settled -> {
                    deleted(settled.get(0));
                    return OciResponse.noContent();
                });
    }

    CompletableFuture<OciResponse> deleteBatch(Call call) {
        List<String> texts = call.fields().batch("entries").stream()
                .map(entry -> entry.requiredText("receipt"))
                .toList();
        OciGroup group = directory.openGroupOrDeadLetters(call);
        return BatchResult.run(
                Receipt.class,
                texts.stream()
                        .map(text -> BatchResult.resultOrFailure(() -> receipts.read(group, text)))
                        .toList(),
                valid -> messages.delete(group.engineQueue(), valid, ReceiptRule.LATEST),
                DeleteMessages::deleted);
    }

    /** @throws OciException if the message was not deleted */
    private static Object deleted(Settled settled) {
        if (settled.outcome() != Outcome.DONE) {
            throw Receipts.unknown();
        }
        return Map.of();
    }
}
