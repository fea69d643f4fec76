package dev.polyqueue.engine.queue;

import java.util.Locale;

/**
 * The API that a request is addressed to. Stored resources have a {@link Provider} instead, which SQS and SNS share.
 */
public enum Api {
    SQS,
    OCI,
    MNS,
    /** Includes the one action of STS that the server answers. */
    SNS;

    /** The provider whose queues, topics, accounts and keys this API uses. */
    public Provider provider() {
        return switch (this) {
            case SQS, SNS -> Provider.AWS;
            case OCI -> Provider.OCI;
            case MNS -> Provider.ALIBABA;
        };
    }

    /** The name in lower case, as in metrics, traces and logs. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
