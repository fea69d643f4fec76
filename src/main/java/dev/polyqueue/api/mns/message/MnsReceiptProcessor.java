package dev.polyqueue.api.mns.message;

import dev.polyqueue.api.mns.Ids;
import dev.polyqueue.api.mns.MnsSettings;
import dev.polyqueue.api.mns.error.MnsErrors;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptHandleCodec;
import dev.polyqueue.engine.message.ReceiptHandleCodec.Content;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.Settled;
import dev.polyqueue.engine.message.Settled.Outcome;
import dev.polyqueue.engine.message.VisibilityChange;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Queue;
import dev.polyqueue.engine.time.ClockRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.springframework.stereotype.Component;

/** Reads and writes receipt handles, and deletes messages or changes their visibility by them. */
@Component
class MnsReceiptProcessor {

    /** The format of a handle. The service's older handles start with a number instead of the message ID. */
    private static final Pattern FORM = Pattern.compile("(?:[0-9]+|[0-9A-F]{32})-([A-Za-z0-9_=+/-]+)");

    private final MessageService messages;
    private final ReceiptHandleCodec handleCodec;
    private final ClockRegistry clocks;
    private final boolean strict;

    MnsReceiptProcessor(
            MessageService messages, ReceiptHandleCodec handleCodec, ClockRegistry clocks, MnsSettings settings) {
        this.messages = messages;
        this.handleCodec = handleCodec;
        this.clocks = clocks;
        this.strict = settings.strictHandles();
    }

    /**
     * Returns the receipt handle: the ID of the message, a hyphen and padded, URL-safe Base64 (contract section 3.2).
     */
    String handle(Receipt receipt) {
        return handle(receipt, new byte[0]);
    }

    private String handle(Receipt receipt, byte[] note) {
        String encoded = handleCodec.encode(receipt, note);
        return Ids.ofMessage(receipt.id()) + "-" + encoded + "=".repeat(Math.floorMod(-encoded.length(), 4));
    }

    /**
     * Reads a receipt handle. It may have expired, which the engine finds out and reports.
     *
     * @throws MnsException if the handle is malformed or not from this server
     */
    Receipt read(String handle) {
        return contentOf(handle).receipt();
    }

    private Content contentOf(String handle) {
        Matcher form = FORM.matcher(handle);
        if (!form.matches()) {
            throw MnsErrors.receiptHandle();
        }
        return handleCodec
                .decodeWithNote(form.group(1))
                .filter(content ->
                        handle.startsWith(Ids.ofMessage(content.receipt().id())))
                .orElseThrow(MnsErrors::noMessage);
    }

    CompletableFuture<List<Settled>> delete(Queue queue, List<Receipt> receipts) {
        return settle(queue, receipts, receipt -> receipt, (items, rule) -> messages.delete(queue, items, rule));
    }

    /** Hides a message for a new timeout, or fails with {@code MessageNotExist}. */
    CompletableFuture<ChangeMessageVisibilityResponse> changeVisibility(Queue queue, String handle, Duration timeout) {
        Content old = contentOf(handle);
        boolean frozen = clocks.isFrozen(queue.account());
        long now = clocks.now(queue.account());
        UsedTimes used = new UsedTimes(frozen ? old.note() : new byte[0]);
        if (frozen) {
            used.add(old.receipt().visibleAt(), now);
        }
        VisibilityChange change = new VisibilityChange(old.receipt(), used.nextUnused(now + timeout.toMillis()) - now);
        return settle(
                        queue,
                        List.of(change),
                        VisibilityChange::receipt,
                        (items, rule) -> messages.changeVisibility(queue, items, rule))
                .thenApply(settled -> {
                    Receipt receipt = settled.getFirst().receipt();
                    if (receipt == null) {
                        throw MnsErrors.noMessage();
                    }
                    return new ChangeMessageVisibilityResponse(handle(receipt, used.pack()), receipt.visibleAt());
                });
    }

    /**
     * Applies an operation by receipt. A receipt expires when the visibility timeout that it was issued for ends.
     * Unless handles are strict, a message's earlier receipts remain valid until they
     * expire or it is received again (contract section 3.10). They are accepted only in a second pass, so that only one
     * of several requests with the same receipt succeeds.
     */
    private <T> CompletableFuture<List<Settled>> settle(
            Queue queue,
            List<T> items,
            Function<T, Receipt> receipt,
            BiFunction<List<T>, ReceiptRule, CompletableFuture<List<Settled>>> operation) {
        items.forEach(item -> messages.confirmQueueFor(queue, receipt.apply(item)));
        long now = clocks.now(queue.account());
        CompletableFuture<List<Settled>> first = operation.apply(items, ReceiptRule.ONCE);
        if (strict) {
            return first;
        }
        return first.thenCompose(settled -> {
            List<Integer> failed = IntStream.range(0, settled.size())
                    .filter(i -> settled.get(i).outcome() != Outcome.DONE)
                    .filter(i -> !ReceiptRule.ONCE.hasExpired(receipt.apply(items.get(i)), now))
                    .boxed()
                    .toList();
            if (failed.isEmpty()) {
                return first;
            }
            return operation
                    .apply(failed.stream().map(items::get).toList(), ReceiptRule.LATEST)
                    .thenApply(again -> {
                        List<Settled> results = new ArrayList<>(settled);
                        for (int i = 0; i < failed.size(); i++) {
                            results.set(failed.get(i), again.get(i));
                        }
                        return results;
                    });
        });
    }
}
