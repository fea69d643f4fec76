package dev.polyqueue.api.oci;

import dev.polyqueue.engine.message.Receipt;
import dev.polyqueue.engine.message.ReceiptHandles;

/** Reads the receipts of messages (contract section 3.5). */
record Receipts(ReceiptHandles handles) {

    /** @throws OciException if the receipt was not issued by this consumer group of this queue */
    Receipt read(OciGroup group, String text) {
        return handles.decode(text)
                .filter(receipt -> receipt.queueId() == group.engineQueue().id()
                        && receipt.groupId() == group.group().id())
                .orElseThrow(Receipts::unknown);
    }

    static OciException unknown() {
        return OciErrors.notFound("message receipt");
    }
}
