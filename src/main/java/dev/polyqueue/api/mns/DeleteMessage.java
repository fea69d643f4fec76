package dev.polyqueue.api.mns;

import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.Settled.Outcome;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.queue.QueueService;
import dev.polyqueue.api.mns.Batch.Entry;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Deletes one message or a batch by receipt handles (contract sections 3.8 and 3.9). */
final class DeleteMessage {

    private final QueueService queues;
    private final Receipts receipts;

    DeleteMessage(QueueService queues, Receipts receipts) {
        this.queues = queues;
        this.receipts = receipts;
    }

    CompletableFuture<MnsResponse> run(Call call) {
        Queue queue = call.queue(queues);
        Receipt receipt = receipts.read(queue, Receipts.handle(call));
        return receipts.delete(queue, List.of(receipt)).thenApply(settled -> {
            if (settled.get(0).outcome() != Outcome.DONE) {
                throw MnsErrors.noMessage();
            }
            return MnsResponse.noContent();
        });
    }

    /** Deletes up to 16 messages. The answer lists only those that could not be deleted. */
    CompletableFuture<MnsResponse> runBatch(Call call) {
        Queue queue = call.queue(queues);
        if (!call.hasBody()) {
            throw MnsErrors.missingReceiptHandle(); // as for a single delete without a handle
        }
        List<String> handles = Batch.entries(call.xml("ReceiptHandles"), "ReceiptHandle").stream()
                .map(element -> element.content().strip())
                .toList();
        Set<String> seen = new HashSet<>();
        List<Entry<Receipt>> entries = handles.stream()
                .map(handle -> Entry.of(() -> {
                    if (!seen.add(handle)) {
                        throw MnsErrors.noMessage();
                    }
                    return receipts.read(queue, handle);
                }))
                .toList();
        return receipts.delete(queue, Entry.accepted(entries)).thenApply(settled -> answer(handles, entries, settled));
    }

    private static MnsResponse answer(List<String> handles, List<Entry<Receipt>> entries, List<Settled> settled) {
        XmlWriter out = new XmlWriter("Errors");
        boolean failed = false;
        Iterator<Settled> next = settled.iterator();
        for (int i = 0; i < handles.size(); i++) {
            MnsException failure = entries.get(i).refusal();
            if (failure == null && next.next().outcome() != Outcome.DONE) {
                failure = MnsErrors.noMessage();
            }
            if (failure != null) {
                failed = true;
                out.open("Error");
                MessageContent.refused(out, failure);
                out.text("ReceiptHandle", handles.get(i)).close();
            }
        }
        return failed ? MnsResponse.of(404, out) : MnsResponse.noContent();
    }
}
