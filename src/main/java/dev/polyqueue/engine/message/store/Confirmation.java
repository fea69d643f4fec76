package dev.polyqueue.engine.message.store;

import dev.polyqueue.engine.message.Receipt;

/**
 * The record that a message's last attempt was handed to a consumer.
 *
 * @param changeId the claim's, see {@link RowVersion}
 */
public record Confirmation(Receipt receipt, long changeId) {}
