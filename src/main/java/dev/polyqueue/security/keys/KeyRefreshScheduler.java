package dev.polyqueue.security.keys;

import dev.polyqueue.engine.time.Pacing;
import org.springframework.scheduling.annotation.Scheduled;

/** Periodically reloads the keys file and recounts the messages for quotas. */
class KeyRefreshScheduler {

    /** Lower than for other background work, because a key over its quota cannot send until the next count. */
    private static final Pacing COUNT_PACING = Pacing.times(2);

    private final KeysFile file;
    private final MessageQuotaCounter quotaCounter;

    KeyRefreshScheduler(KeysFile file, MessageQuotaCounter quotaCounter) {
        this.file = file;
        this.quotaCounter = quotaCounter;
    }

    @Scheduled(fixedDelay = 1_000)
    void readChangedFile() {
        file.refresh();
    }

    @Scheduled(fixedDelay = 1_000, initialDelay = 1_000)
    void countMessages() {
        COUNT_PACING.runAndPause(quotaCounter::refresh);
    }
}
