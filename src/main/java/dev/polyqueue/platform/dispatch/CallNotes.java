package dev.polyqueue.platform.dispatch;

import org.jspecify.annotations.Nullable;

/** Facts about a call that only the request journal, injected faults, logs and traces need. Thread-safe. */
public final class CallNotes {

    private final CallEntries entries = new CallEntries();
    private volatile @Nullable String queueName;
    private volatile @Nullable String queueOwner;
    private volatile @Nullable String queueRegion;
    private volatile @Nullable String destination;
    private volatile @Nullable String faultId;
    private volatile @Nullable String keyId;

    CallNotes() {}

    /**
     * Records the queue once the action has found it, which saves the test tools a second lookup. The first name stays.
     *
     * @param owner the queue's account, or null if it is always the caller's
     */
    public void recordQueue(String name, @Nullable String owner) {
        recordQueueName(name);
        queueOwner = owner;
    }

    void recordQueueName(@Nullable String name) {
        if (queueName == null && name != null) {
            queueName = name;
        }
    }

    /** The queue name recorded so far. {@link ApiCall#queueName} also looks it up. */
    public @Nullable String queueName() {
        return queueName;
    }

    /** The queue's account, if the action has recorded it. */
    public @Nullable String queueOwner() {
        return queueOwner;
    }

    /** Records the region in which the action has looked for its queue. */
    public void recordQueueRegion(String region) {
        queueRegion = region;
    }

    /** The queue's region, if the action has recorded it. */
    public @Nullable String queueRegion() {
        return queueRegion;
    }

    /** Records the name of the queue or topic for traces. */
    public void recordDestination(String name) {
        destination = name;
    }

    @Nullable
    String destination() {
        return destination;
    }

    /** @param id the ID of the injected fault, or null to clear it */
    public void recordFault(@Nullable String id) {
        faultId = id;
    }

    /** The ID of the fault that a test has injected into this call, or null. */
    public @Nullable String faultId() {
        return faultId;
    }

    /** Records the key that the caller has named, for the log of a refusal. It need not be verified. */
    public void recordKeyId(String id) {
        keyId = id;
    }

    @Nullable
    String keyId() {
        return keyId;
    }

    public CallEntries entries() {
        return entries;
    }
}
