package dev.polyqueue.engine.queue;

import jakarta.persistence.Embeddable;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;

/**
 * The full name of a queue. The name is unique within its provider, account and region and is compared
 * case-sensitively.
 */
@Embeddable
public record QueueKey(@Enumerated(EnumType.STRING) Provider provider, String account, String region, String name) {

    /** The key of another queue in the same provider, account and region. */
    public QueueKey sibling(String otherName) {
        return new QueueKey(provider, account, region, otherName);
    }
}
