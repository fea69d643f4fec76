package dev.polyqueue.api.aws.sqs.message;

import dev.polyqueue.api.aws.sqs.SqsError;
import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptHandleCodec;
import dev.polyqueue.engine.message.ReceiptRule;
import dev.polyqueue.engine.message.service.MessageService;
import dev.polyqueue.engine.queue.Queue;
import org.springframework.stereotype.Component;

/** Reads and writes receipt handles, and determines how long they are valid (contract section 5.2). */
@Component
public class SqsReceiptCodec {

    private final ReceiptHandleCodec handleCodec;
    private final MessageService messages;

    SqsReceiptCodec(ReceiptHandleCodec handleCodec, MessageService messages) {
        this.handleCodec = handleCodec;
        this.messages = messages;
    }

    /** Decodes a receipt handle, which must belong to this queue. */
    Receipt read(Queue queue, String handle) {
        Receipt receipt = handleCodec.decodeHex(handle).orElseThrow(() -> SqsError.RECEIPT_HANDLE.exception(handle));
        messages.confirmQueueFor(queue, receipt);
        if (receipt.queueId() != queue.id()) {
            throw SqsError.RECEIPT_HANDLE_OF_OTHER_QUEUE.exception(handle);
        }
        return receipt;
    }

    /** Hexadecimal, because AWS's extended client for Python cuts a handle at its last hyphen. */
    public String write(Receipt receipt) {
        return handleCodec.encodeHex(receipt);
    }

    /**
     * A standard queue accepts every receipt handle of a message; a FIFO queue accepts only that of the current
     * delivery.
     */
    public static ReceiptRule rule(Queue queue) {
        return queue.isFifo() ? ReceiptRule.IN_FLIGHT : ReceiptRule.ANY;
    }
}
