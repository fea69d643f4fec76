package dev.polyqueue.engine.account;

import dev.polyqueue.engine.queue.Provider;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;

/** An owner of queues. Accounts need not be created: every account that a request names exists. */
@Embeddable
public record Account(
        @Enumerated(EnumType.STRING) Provider provider,
        @Column(name = "account") String id,
        String region) {}
